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

FORMAT = 7
"""The format of a room's keys, in the field `format` of its hash. A room without it has format 1.

Raise it whenever an older process would misread a room. Format 2 adds a class's progress, polls that
are set aside and detours. Format 3 adds the layers and visits of the progress. Format 4 adds the id of
a poll's previous round, and digests without wording in visits. All are optional, so `CLAIM` migrates a
room by raising its number. Format 5 adds kept classes, whose keys have no deadline, and the hash's
fields `kept`, `lifetime` and `head`. `RETAIN` adds the first two to an older room, even if nobody loads it.
Format 5 also adds the row `drafts`, with the teacher's own lessons in a lecture. Format 6 adds the rows `run`
and `run.gone`, and a kept class's field `listing`, which an older class gets with its next change.
Format 7 gives a visit a digest of each step's events, and the session of a served file its `fileDigest`.
It also adds the shown draft's presenter notes to the row `drafts`.
"""

_DEADLINES = f"""
local function expire_initial_state(digest, seconds)
  local key = '{INITIAL_STATE}' .. digest
  if redis.call('HLEN', key) > 2 then redis.call('PERSIST', key) else redis.call('EXPIRE', key, seconds) end
end

local function release_initial_state(seconds)
  local digest = redis.call('HGET', KEYS[1], 'begins') or ''
  if redis.call('HDEL', '{INITIAL_STATE}' .. digest, KEYS[1]) == 1 then
    expire_initial_state(digest, seconds)
  end
end

local function set_deadlines(seconds, lifetime)
  local digest, code, kept = unpack(redis.call('HMGET', KEYS[1], 'begins', 'code', 'kept'))
  for _, key in ipairs({{KEYS[1], KEYS[2], '{CODE}' .. (code or '')}}) do
    if kept then redis.call('PERSIST', key) else redis.call('EXPIRE', key, seconds) end
  end
  if kept and redis.call('EXISTS', '{INITIAL_STATE}' .. digest) == 1 then
    redis.call('HSET', '{INITIAL_STATE}' .. digest, KEYS[1], 1)
  end
  expire_initial_state(digest, lifetime)
  redis.call('HSET', KEYS[1], 'lifetime', lifetime)
end
"""
"""Functions that decide when a room's keys expire.

A room expires `lifetime` seconds after its last visit, unless it has the field `kept`. An initial state
is shared, so beside its own two fields it has one for each kept class, and it expires only without any.
"""

_IS_NEWER = f"""
local function is_newer(key)
  return tonumber(redis.call('HGET', key, 'format') or 1) > {FORMAT}
end
"""

CREATE = f"""
{_DEADLINES}
redis.call('HSET', KEYS[1], 'format', {FORMAT}, 'lifetime', ARGV[4])
redis.call('HSET', KEYS[1], 'fence', 1, 'owner', ARGV[1], 'begins', ARGV[2], 'new', ARGV[3])
redis.call('EXPIRE', KEYS[1], ARGV[4])
if redis.call('EXISTS', KEYS[2]) == 0 then
  redis.call('HSET', KEYS[2], 'session', ARGV[5], 'log', ARGV[6])
end
expire_initial_state(ARGV[2], ARGV[4])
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
local fence = tostring(redis.call('HINCRBY', KEYS[1], 'fence', 1))
redis.call('HSET', KEYS[1], 'head', fence .. ':0')
local passing = redis.call('HGET', KEYS[1], 'passing')
if passing then
  redis.call('XADD', KEYS[2], '*', 'rows', passing)
  redis.call('HDEL', KEYS[1], 'passing')
end
return {{'ours', fence}}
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
{_DEADLINES}
local fence, rows, events, seconds, code, id, entries, staged, new_digest, new, head, new_head, kept,
  listing = unpack(ARGV)
local stored_fence, stored_head, digest, stored_code =
  unpack(redis.call('HMGET', KEYS[1], 'fence', 'head', 'begins', 'code'))
if stored_fence ~= fence then return stored_fence and 'elsewhere' or 'lost' end
if stored_head == new_head then return 'written' end
if new_digest ~= '' then digest = new_digest end
if redis.call('EXISTS', '{INITIAL_STATE}' .. digest) == 0 then return 'no initial state' end
redis.call('HSET', KEYS[1], 'events', events)
local staged_key = KEYS[2] .. '{STAGED}'
if staged ~= '0' and redis.call('XLEN', staged_key) ~= tonumber(staged) then return 'missing' end
if entries == '0' then
  redis.call('DEL', KEYS[2])
elseif stored_head ~= head or redis.call('XLEN', KEYS[2]) ~= tonumber(entries) then
  return 'missing'
end
if seconds == '' then
  redis.call('HSET', KEYS[1], 'passing', rows)
  return 'written'
end
if staged ~= '0' and redis.pcall('RENAME', staged_key, KEYS[2]).err then
  for _, entry in ipairs(redis.call('XRANGE', staged_key, '-', '+')) do
    redis.call('XADD', KEYS[2], '*', unpack(entry[2]))
  end
  redis.call('DEL', staged_key)
end
redis.call('HDEL', KEYS[1], 'passing')
redis.call('XADD', KEYS[2], '*', 'rows', rows)
if new_digest ~= '' then
  release_initial_state(seconds)
  redis.call('HSET', KEYS[1], 'begins', digest, 'new', new)
end
if stored_code and stored_code ~= code then redis.call('DEL', '{CODE}' .. stored_code) end
if code ~= '' then redis.call('SET', '{CODE}' .. code, id) end
redis.call('HSET', KEYS[1], 'code', code, 'head', new_head)
if kept ~= '' then
  redis.call('HSETNX', KEYS[1], 'kept', kept)
  redis.call('HSET', KEYS[1], 'listing', listing)
end
set_deadlines(seconds, seconds)
return 'written'
"""
"""Save a room's changes.

Playback progress overwrites the previous progress; only user actions extend the log.

The owner passes the expected log length, or 0 to restart the log. It also gives each write an id, and
`head` is that of the last one. If `head` is already the new id, the owner missed the acknowledgment.
If it is not the previous id, Redis has lost writes, as after a failover. The length alone cannot show
that, because a replica may still have the log from before a restart. An evicted join code is restored.

A restarted log begins with the given number of staged entries. They are copied, which is slower, if
RENAME is not permitted.

A lecture that has moved to another lesson also passes the digest of its new initial state.
"""

RESTORE_INITIAL_STATE = f"""
{_DEADLINES}
local digest = ARGV[4] ~= '' and ARGV[4] or redis.call('HGET', KEYS[1], 'begins')
if not digest then return 0 end
redis.call('HSET', '{INITIAL_STATE}' .. digest, 'session', ARGV[2], 'log', ARGV[3])
expire_initial_state(digest, ARGV[1])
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
{_DEADLINES}
release_initial_state(ARGV[1])
local code = redis.call('HGET', KEYS[1], 'code') or ''
if code ~= '' then redis.call('DEL', '{CODE}' .. code) end
return redis.call('DEL', KEYS[1], KEYS[2], KEYS[2] .. '{STAGED}')
"""

DELETE = f"""
if redis.call('HGET', KEYS[1], 'fence') ~= ARGV[2] then return 0 end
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

IS_APPEND_ONLY = """
local info = redis.pcall('INFO', 'persistence')
return type(info) == 'string' and info:match('aof_enabled:1') and 1 or 0
"""
"""Return whether Redis is known to log every write to its disk."""

SET_OWN_RECORDS = """
for i = 2, #ARGV, 4 do
  if (redis.call('HGET', KEYS[1], 'head:' .. ARGV[i]) or '') ~= ARGV[i + 1] then return 0 end
end
-- A full Redis rejects this first write, so the script changes everything or nothing.
redis.call('HSET', KEYS[1], 'format', ARGV[1])
redis.call('HINCRBY', KEYS[1], 'writes', 1)
for i = 2, #ARGV, 4 do
  local head, content = 'head:' .. ARGV[i], 'content:' .. ARGV[i]
  if ARGV[i + 2] == '' then
    redis.call('HDEL', KEYS[1], head, content)
  else
    redis.call('HSET', KEYS[1], head, ARGV[i + 2], content, ARGV[i + 3])
  end
end
return 1
"""
"""Compare and set the teacher's own records. The format is followed by each `Change`'s fields."""

PROBE_KEYS = [prefix + ":probe" for prefix in (ROOM, LOG, INITIAL_STATE, CODE)]

PROBE = """
redis.call('DEL', unpack(KEYS))
for _, call in ipairs({
  {'EXISTS', KEYS[1]}, {'HKEYS', KEYS[1]}, {'TTL', KEYS[1]}, {'EXPIRE', KEYS[1], 1},
  {'HGET', KEYS[1], 'a'}, {'HDEL', KEYS[1], 'a'}, {'HINCRBY', KEYS[1], 'a', 1},
  {'XLEN', KEYS[2]}, {'XRANGE', KEYS[2], '-', '+'}, {'XADD', KEYS[2], '*', 'a', 1},
  {'HMGET', KEYS[3], 'a'}, {'HSET', KEYS[3], 'a', 1}, {'GET', KEYS[4]},
  {'HLEN', KEYS[3]}, {'HSETNX', KEYS[3], 'a', 1}, {'PERSIST', KEYS[3]},
}) do
  redis.call(unpack(call))
  redis.call('DEL', unpack(KEYS))
end
"""
"""Run each command that rooms need, leaving no key behind.

The keys hash to different slots, so Redis Cluster rejects the script.
"""


def _scan(visit: str) -> str:
    """Return a script that runs `visit` for each `key` in one batch of rooms, to fill `rooms`."""
    return f"""
{_IS_UNOWNED}
local found = redis.call('SCAN', ARGV[1], 'MATCH', '{ROOM}*', 'COUNT', 1000)
local rooms = {{}}
for _, key in ipairs(found[2]) do
  {visit}
end
return {{found[1], rooms}}
"""


SCAN_UNOWNED = _scan("""
if is_unowned(key) and not redis.call('HGET', key, 'kept') then
  table.insert(rooms, {key, redis.call('TTL', key)})
end
""")
"""Find the rooms that may expire and have no live owner, each with its time to live."""

SCAN_KEPT = _scan("""
local fields = redis.call('HMGET', key, 'kept', 'new', 'code', 'listing')
if fields[1] and not is_newer(key) then table.insert(rooms, {key, unpack(fields)}) end
""")
"""Find the kept classes."""

SCAN_OTHER_LIFETIME = _scan("""
if redis.call('HGET', key, 'lifetime') ~= ARGV[2] and not is_newer(key) then
  table.insert(rooms, {key})
end
""")
"""Find the rooms whose deadline comes from another retention period, or from an older format."""

RETAIN = f"""
{_DEADLINES}
local lifetime, is_visit, kept = unpack(ARGV)
if redis.call('EXISTS', KEYS[1]) == 0 then return end
local seconds, before = lifetime, redis.call('HGET', KEYS[1], 'lifetime')
if before and is_visit == '' then
  seconds = math.max(1, redis.call('TTL', KEYS[1]) + lifetime - before)
end
-- A full Redis lets a script allocate memory only after its first write, which this one is.
redis.call('PERSIST', KEYS[1])
if kept ~= '' then redis.call('HSETNX', KEYS[1], 'kept', kept) end
set_deadlines(seconds, lifetime)
"""
"""Renew a room that has been visited, or else move its deadline by the change in its lifetime."""
