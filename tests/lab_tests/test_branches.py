"""A rule that is broken on only one branch of a handler is found by a scene of that rule's stage."""

import pytest

from raftviz.lab import reports, stages
from raftviz.lab.grading import Settings, run_stages
from tests.lab_tests.nodes.departing import SavesTermLazily
from tests.lab_tests.nodes.raft import Json
from tests.lab_tests.nodes.snapshots import SnapshotNode
from tests.lab_tests.scenes import SCENES, TABLE, program

pytestmark = pytest.mark.usefixtures("checked_pages")


def test_vote_in_a_known_term_must_be_saved() -> None:
    node = program("unsaved/RequestVote/known-term/up-to-date")
    failure = stages.run_scene(node, SCENES["vote-in-known-term"])
    assert failure is not None and failure.check == "One vote a term"


@pytest.mark.slow
def test_warning_that_starts_a_failure_is_reported_once() -> None:
    (result,) = run_stages(program("unsaved/election/candidate"), [3], Settings(schedules=0))
    lines = [*reports.warning_lines(result, "en"), reports.stage_failure_text(result, "en")]
    assert "".join(lines).count(result.warnings[0].text("en")) == 1


def test_reply_to_a_snapshot_may_precede_the_save_of_its_term() -> None:
    class SavesOnInstall(SavesTermLazily, SnapshotNode):
        def saves(self) -> list[Json]:
            return SnapshotNode.saves(self) if self.compacted else super().saves()

    node = program(lambda: SavesOnInstall(applier=True, conditional=True))
    result = stages.play_scene(node, SCENES["snapshot-for-old-leader"])
    assert result.failure is None
    assert [each.check for each in result.warnings] == ["lab.unsaved_term"]


@pytest.mark.sweep
@pytest.mark.parametrize("scene", TABLE["fails"])
def test_scene_fails_its_mistakes(scene: str) -> None:
    names = TABLE["fails"][scene]
    assert [name for name in names if not stages.run_scene(program(name), SCENES[scene])] == []


@pytest.mark.sweep
@pytest.mark.parametrize("scene", TABLE["warns"])
def test_scene_warns_about_its_departures(scene: str) -> None:
    for name in TABLE["warns"][scene]:
        result = stages.play_scene(program(name), SCENES[scene])
        assert result.warnings and not result.failure, name
