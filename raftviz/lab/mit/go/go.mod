module raftviz

go 1.25
