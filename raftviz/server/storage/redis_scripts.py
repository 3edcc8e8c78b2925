"""What Redis carries out in one piece, in Lua.

A room's number, the fence, grows whenever a process takes the room over. Redis refuses whatever comes with an older
number. So a process that was frozen and wakes can change nothing, whatever its clock says.
"""

ROOM = "raftviz:room:"
"""Who has the room, its fence, and what is known of it without its log."""
LOG = "raftviz:log:"
"""The room's stream: an entry for each thing that somebody did."""
BEGINS = "raftviz:begins:"
"""How rooms begin. Those that begin alike share one."""
CODE = "raftviz:code:"
"""Which room a class finds by its code."""
PROCESS = "raftviz:process:"
"""There while the process is alive."""

MAKE = """
redis.call('HSET', KEYS[1], 'fence', 1, 'owner', ARGV[1], 'begins', ARGV[2], 'new', ARGV[3])
redis.call('EXPIRE', KEYS[1], ARGV[4])
if redis.call('EXISTS', KEYS[2]) == 0 then
  redis.call('HSET', KEYS[2], 'session', ARGV[5], 'log', ARGV[6])
end
return redis.call('EXPIRE', KEYS[2], ARGV[4])
"""

CLAIM = f"""
if redis.call('EXISTS', KEYS[1]) == 0 then return {{'gone', ''}} end
local owner = redis.call('HGET', KEYS[1], 'owner')
if owner and owner ~= ARGV[1] and redis.call('EXISTS', '{PROCESS}' .. owner) == 1 then
  return {{'elsewhere', owner}}
end
redis.call('HSET', KEYS[1], 'owner', ARGV[1])
local passing = redis.call('HGET', KEYS[1], 'passing')
if passing then
  redis.call('XADD', KEYS[2], '*', 'rows', passing)
  redis.call('HDEL', KEYS[1], 'passing')
end
return {{'ours', tostring(redis.call('HINCRBY', KEYS[1], 'fence', 1))}}
"""
"""What passed by itself since the last entry becomes an entry, as the next owner goes on from there."""

KEEP = f"""
if redis.call('HGET', KEYS[1], 'fence') ~= ARGV[1] then return 'elsewhere' end
redis.call('HSET', KEYS[1], 'events', ARGV[3])
if ARGV[7] == '0' then redis.call('DEL', KEYS[2]) end
local missing = tonumber(ARGV[7]) - redis.call('XLEN', KEYS[2])
if missing > 0 then return 'missing' end
if ARGV[4] == '' then
  redis.call('HSET', KEYS[1], 'passing', ARGV[2])
  return 'written'
end
if missing < 0 then return 'written' end
redis.call('HDEL', KEYS[1], 'passing')
redis.call('XADD', KEYS[2], '*', 'rows', ARGV[2])
if redis.call('TTL', KEYS[2]) < 0 then redis.call('EXPIRE', KEYS[2], ARGV[4]) end
local code = redis.call('HGET', KEYS[1], 'code') or ''
if code ~= ARGV[5] then
  if code ~= '' then redis.call('DEL', '{CODE}' .. code) end
  if ARGV[5] ~= '' then redis.call('SET', '{CODE}' .. ARGV[5], ARGV[6], 'EX', ARGV[4]) end
  redis.call('HSET', KEYS[1], 'code', ARGV[5])
end
return 'written'
"""
"""What passes by itself overwrites what passed before. Only what somebody did makes the log longer.

The owner says how many entries the log has; with 0 it begins anew. Where there is one more, the owner was not told that
its last one was written. Where some are missing, Redis has lost them, as after a power cut.
"""

REST = """
if redis.call('HGET', KEYS[1], 'fence') == ARGV[1] then redis.call('HDEL', KEYS[1], 'owner') end
"""

_DELETE = f"""
local code = redis.call('HGET', KEYS[1], 'code') or ''
if code ~= '' then redis.call('DEL', '{CODE}' .. code) end
return redis.call('DEL', KEYS[1], KEYS[2])
"""

DELETE = f"""
if redis.call('HGET', KEYS[1], 'fence') ~= ARGV[1] then return 0 end
{_DELETE}
"""

_ASLEEP = f"""
local function asleep(key)
  local owner = redis.call('HGET', key, 'owner')
  return not owner or redis.call('EXISTS', '{PROCESS}' .. owner) == 0
end
"""

DELETE_ASLEEP = f"""
{_ASLEEP}
if not asleep(KEYS[1]) then return 0 end
{_DELETE}
"""
"""Of a room that no living process has."""

MEMORY = """
local told = redis.pcall('INFO', 'memory')
if type(told) ~= 'string' then return {0, 0} end
return {tonumber(told:match('used_memory:(%d+)')), tonumber(told:match('maxmemory:(%d+)'))}
"""
"""How many bytes Redis has in use, and how many it may use; 0 where there is no limit, or nobody may know."""

SLEEPERS = f"""
{_ASLEEP}
local found = redis.call('SCAN', ARGV[1], 'MATCH', '{ROOM}*', 'COUNT', 1000)
local rooms = {{}}
for _, key in ipairs(found[2]) do
  if asleep(key) then rooms[#rooms + 1] = {{redis.call('TTL', key), key}} end
end
return {{found[1], rooms}}
"""
"""Some of the rooms that no living process has, with the seconds for which they would still be kept."""

VISITED = f"""
local code = redis.call('HGET', KEYS[1], 'code') or ''
local begins = redis.call('HGET', KEYS[1], 'begins') or ''
for _, key in ipairs({{KEYS[1], KEYS[2], '{CODE}' .. code, '{BEGINS}' .. begins}}) do
  redis.call('EXPIRE', key, ARGV[1])
end
"""
