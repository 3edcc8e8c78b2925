"""Redis key prefixes, and the Lua scripts that update rooms atomically.

Each room has a fencing token, which increases whenever a process claims the room. Writes with an
older token are rejected, so a frozen process that wakes up cannot change anything, whatever its
clock says.
"""

ROOM = "raftviz:room:"
"""Hash with a room's owner, fencing token and metadata."""
SNAPSHOT = "snapshot:"
"""Prefix of the fields in that hash that hold snapshots, and with `:events`, their event counts."""
LOG = "raftviz:log:"
"""Stream with one entry for each user action in a room."""
STAGED = ":staged"
"""Suffix of a log that is being uploaded to replace the current one."""
INITIAL_STATE = "raftviz:begins:"
"""A room's initial state, by digest. Rooms with the same initial state share one key."""
CODE = "raftviz:code:"
"""The room id for a join code."""
PROCESS = "raftviz:process:"
"""A process's lease. The key exists while the process is alive."""

FORMAT = 4
"""The format of a room's keys, in the field `format` of its hash. A room without it has format 1.

Raise it whenever an older process would misread a room. Format 2 adds a class's progress, polls that
are set aside and detours. Format 3 adds the layers and visits of the progress. Format 4 adds the id of
a poll's previous round, and digests without wording in visits. All are optional, so `CLAIM` migrates a
room by raising its number.
"""

_IS_NEWER = f"""
local function is_newer(key)
  return tonumber(redis.call('HGET', key, 'format') or 1) > {FORMAT}
end
"""

CREATE = f"""
redis.call('HSET', KEYS[1], 'format', {FORMAT})
redis.call('HSET', KEYS[1], 'fence', 1, 'owner', ARGV[1], 'begins', ARGV[2], 'new', ARGV[3])
redis.call('EXPIRE', KEYS[1], ARGV[4])
if redis.call('EXISTS', KEYS[2]) == 0 then
  redis.call('HSET', KEYS[2], 'session', ARGV[5], 'log', ARGV[6])
end
return redis.call('EXPIRE', KEYS[2], ARGV[4])
"""

CLAIM = f"""
{_IS_NEWER}
if is_newer(KEYS[1]) then return {{'newer', redis.call('HGET', KEYS[1], 'format')}} end
local has_log = redis.call('EXISTS', KEYS[2]) == 1
if redis.call('EXISTS', KEYS[1]) == 0 then return {{has_log and 'lost' or 'gone', ''}} end
local owner = redis.call('HGET', KEYS[1], 'owner')
if owner and owner ~= ARGV[1] and redis.call('EXISTS', '{PROCESS}' .. owner) == 1 then
  return {{'elsewhere', owner}}
end
local begins = '{INITIAL_STATE}' .. redis.call('HGET', KEYS[1], 'begins')
if not has_log or redis.call('EXISTS', begins) == 0 then return {{'lost', ''}} end
redis.call('HSET', KEYS[1], 'owner', ARGV[1], 'format', {FORMAT})
local passing = redis.call('HGET', KEYS[1], 'passing')
if passing then
  redis.call('XADD', KEYS[2], '*', 'rows', passing)
  redis.call('HDEL', KEYS[1], 'passing')
end
return {{'ours', tostring(redis.call('HINCRBY', KEYS[1], 'fence', 1))}}
"""
"""Claim a room, unless its format is newer or Redis has lost some of its keys.

Playback progress since the last log entry becomes an entry, from which the new owner continues.
"""

STAGE = f"""
if redis.call('HGET', KEYS[1], 'fence') ~= ARGV[1] then return end
local staged = KEYS[2] .. '{STAGED}'
if ARGV[3] == '0' then redis.call('DEL', staged) end
if redis.call('XLEN', staged) == tonumber(ARGV[3]) then
  redis.call('XADD', staged, '*', 'rows', ARGV[2])
  redis.call('EXPIRE', staged, 3600)
end
"""
"""Upload the entry at the given position of a staged log. `SAVE` reports any that is missing."""

SAVE = f"""
local fence = redis.call('HGET', KEYS[1], 'fence')
if fence ~= ARGV[1] then return fence and 'elsewhere' or 'lost' end
local digest = ARGV[9] ~= '' and ARGV[9] or redis.call('HGET', KEYS[1], 'begins')
local begins = '{INITIAL_STATE}' .. digest
if redis.call('EXISTS', begins) == 0 then return 'no initial state' end
redis.call('HSET', KEYS[1], 'events', ARGV[3])
local staged = KEYS[2] .. '{STAGED}'
if ARGV[8] ~= '0' and redis.call('XLEN', staged) ~= tonumber(ARGV[8]) then return 'missing' end
if ARGV[7] == '0' then redis.call('DEL', KEYS[2]) end
if ARGV[8] ~= '0' then
  if redis.pcall('RENAME', staged, KEYS[2]).err then
    for _, entry in ipairs(redis.call('XRANGE', staged, '-', '+')) do
      redis.call('XADD', KEYS[2], '*', unpack(entry[2]))
    end
    redis.call('DEL', staged)
  end
  redis.call('EXPIRE', KEYS[2], ARGV[4])
end
local missing = ARGV[7] + ARGV[8] - redis.call('XLEN', KEYS[2])
if missing > 0 then return 'missing' end
if ARGV[4] == '' then
  redis.call('HSET', KEYS[1], 'passing', ARGV[2])
  return 'written'
end
if missing < 0 then return 'written' end
redis.call('HDEL', KEYS[1], 'passing')
redis.call('XADD', KEYS[2], '*', 'rows', ARGV[2])
if ARGV[9] ~= '' then
  redis.call('HSET', KEYS[1], 'begins', digest, 'new', ARGV[10])
  redis.call('EXPIRE', begins, ARGV[4])
end
if redis.call('TTL', KEYS[2]) < 0 then redis.call('EXPIRE', KEYS[2], ARGV[4]) end
local code = redis.call('HGET', KEYS[1], 'code') or ''
if code ~= ARGV[5] then
  if code ~= '' then redis.call('DEL', '{CODE}' .. code) end
  if ARGV[5] ~= '' then redis.call('SET', '{CODE}' .. ARGV[5], ARGV[6], 'EX', ARGV[4]) end
  redis.call('HSET', KEYS[1], 'code', ARGV[5])
elseif code ~= '' then
  redis.call('SET', '{CODE}' .. code, ARGV[6], 'EX', ARGV[4], 'NX')
end
return 'written'
"""
"""Save a room's changes.

Playback progress overwrites the previous progress; only user actions extend the log.

The owner passes the expected log length, or 0 to restart the log. One extra entry means that the
owner missed the acknowledgment of its last write. Missing entries mean that Redis has lost data, as
after a power failure. An evicted join code is restored.

A restarted log begins with the given number of staged entries. They are copied, which is slower, if
RENAME is not permitted.

A lecture that has moved to another lesson also passes the digest of its new initial state.
"""

RESTORE_INITIAL_STATE = f"""
local digest = ARGV[4] ~= '' and ARGV[4] or redis.call('HGET', KEYS[1], 'begins')
if not digest then return 0 end
redis.call('HSET', '{INITIAL_STATE}' .. digest, 'session', ARGV[2], 'log', ARGV[3])
return redis.call('EXPIRE', '{INITIAL_STATE}' .. digest, ARGV[1])
"""
"""Store a room's initial state, if Redis has evicted it or if it is the new one with the given digest."""

SAVE_SNAPSHOT = f"""
if redis.call('HGET', KEYS[1], 'owner') ~= ARGV[1] then return end
local wanted = {{}}
for i = 5, #ARGV do wanted[ARGV[i]], wanted[ARGV[i] .. ':events'] = true, true end
redis.pcall('HSET', KEYS[1], ARGV[2], ARGV[3], ARGV[2] .. ':events', ARGV[4])
for _, field in ipairs(redis.call('HKEYS', KEYS[1])) do
  if field:find('^{SNAPSHOT}') and not wanted[field] then redis.call('HDEL', KEYS[1], field) end
end
"""
"""Store a snapshot, and delete those of removed branches and of other engine versions."""

SNAPSHOT_EVENTS = """
local total = 0
for _, field in ipairs(redis.call('HKEYS', KEYS[1])) do
  if field:sub(1, #ARGV[1]) == ARGV[1] and field:find(':events$') then
    total = total + (tonumber(redis.call('HGET', KEYS[1], field)) or 0)
  end
end
return total
"""
"""Return the total event count of the snapshots whose fields start with the given prefix."""

RELEASE = """
if redis.call('HGET', KEYS[1], 'fence') == ARGV[1] then redis.call('HDEL', KEYS[1], 'owner') end
"""

_DELETE = f"""
local code = redis.call('HGET', KEYS[1], 'code') or ''
if code ~= '' then redis.call('DEL', '{CODE}' .. code) end
return redis.call('DEL', KEYS[1], KEYS[2], KEYS[2] .. '{STAGED}')
"""

DELETE = f"""
if redis.call('HGET', KEYS[1], 'fence') ~= ARGV[1] then return 0 end
{_DELETE}
"""

_IS_UNOWNED = f"""
{_IS_NEWER}
local function is_unowned(key)
  if is_newer(key) then return false end
  local owner = redis.call('HGET', key, 'owner')
  return not owner or redis.call('EXISTS', '{PROCESS}' .. owner) == 0
end
"""
"""A room in a newer format counts as owned, so that this version never deletes it."""

DELETE_UNOWNED = f"""
{_IS_UNOWNED}
if not is_unowned(KEYS[1]) then return 0 end
{_DELETE}
"""
"""Delete a room unless a live process owns it."""

MEMORY = """
local info = redis.pcall('INFO', 'memory')
if type(info) ~= 'string' then return {0, 0} end
return {tonumber(info:match('used_memory:(%d+)')), tonumber(info:match('maxmemory:(%d+)'))}
"""
"""Return the used and maximum memory in bytes.

The maximum is 0 if it is unlimited or INFO is not permitted.
"""

EVICTION_POLICY = """
local info = redis.pcall('INFO', 'memory')
if type(info) ~= 'string' then return '' end
if info:match('maxmemory:(%d+)') == '0' then return 'noeviction' end
return info:match('maxmemory_policy:([%w-]+)') or ''
"""
"""Return the effective eviction policy, or "" if INFO is not permitted or omits it."""

PROBE_KEYS = [prefix + ":probe" for prefix in (ROOM, LOG, INITIAL_STATE, CODE)]

PROBE = """
redis.call('DEL', unpack(KEYS))
for _, call in ipairs({
  {'EXISTS', KEYS[1]}, {'HKEYS', KEYS[1]}, {'TTL', KEYS[1]}, {'EXPIRE', KEYS[1], 1},
  {'HGET', KEYS[1], 'a'}, {'HDEL', KEYS[1], 'a'}, {'HINCRBY', KEYS[1], 'a', 1},
  {'XLEN', KEYS[2]}, {'XRANGE', KEYS[2], '-', '+'}, {'XADD', KEYS[2], '*', 'a', 1},
  {'HMGET', KEYS[3], 'a'}, {'HSET', KEYS[3], 'a', 1}, {'GET', KEYS[4]},
}) do
  redis.call(unpack(call))
  redis.call('DEL', unpack(KEYS))
end
"""
"""Run each command that rooms need, leaving no key behind.

The keys hash to different slots, so Redis Cluster rejects the script.
"""

SCAN_UNOWNED = f"""
{_IS_UNOWNED}
local found = redis.call('SCAN', ARGV[1], 'MATCH', '{ROOM}*', 'COUNT', 1000)
local rooms = {{}}
for _, key in ipairs(found[2]) do
  if is_unowned(key) then rooms[#rooms + 1] = {{redis.call('TTL', key), key}} end
end
return {{found[1], rooms}}
"""
"""Scan one batch of rooms, and return those without a live owner, each with its time to live."""

VISITED = f"""
local code = redis.call('HGET', KEYS[1], 'code') or ''
local begins = redis.call('HGET', KEYS[1], 'begins') or ''
for _, key in ipairs({{KEYS[1], KEYS[2], '{CODE}' .. code, '{INITIAL_STATE}' .. begins}}) do
  redis.call('EXPIRE', key, ARGV[1])
end
"""
