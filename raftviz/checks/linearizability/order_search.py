"""Search for a linearization of the operations on one register.

This is the depth-first search of Wing & Gong (1993) with the memoization of Lowe (2017). A search
state consists of the operations that have taken effect and the register's value.

States are compact. Every operation that returned before the first unexplained reply has taken
effect, and none that started after it has, so only the operations concurrent with that reply need a
bit each. If few operations overlap, the search takes linear time.
"""

from __future__ import annotations

from collections.abc import Sequence
from typing import NamedTuple

ANY = -1
"""A `need` that any value satisfies."""
SAME = -1
"""A `becomes` that leaves the register unchanged."""

COMPARED = 8
"""How many recent states to compare with a new state that differs only in its open-ended steps."""


class SearchStep(NamedTuple):
    """An operation in the form used by the search, with values numbered from 0.

    It takes effect at one instant between `begin` and `end`. If `end` is None, it may take effect
    at any later time or never. It requires the register to hold `need`, and sets it to `becomes`.
    """

    begin: int
    end: int | None
    need: int
    becomes: int

    @property
    def only_looks(self) -> bool:
        """Whether the step leaves the register unchanged."""
        return self.becomes in (SAME, self.need)

    @property
    def leaves(self) -> int:
        """The register's value after the step, or ANY if it is unconstrained."""
        return self.need if self.becomes == SAME else self.becomes


class Found(NamedTuple):
    """The result of a linearization search.

    `order` lists step positions: a full linearization if `complete`, otherwise the longest partial
    one. `blocked` is a step that provably cannot be linearized with the steps that ended before it,
    or None if nothing was proven. It is the earliest such step unless the search was cut short.
    `places` is the number of states visited.
    """

    complete: bool
    order: list[int]
    blocked: int | None
    places: int


class _Open(NamedTuple):
    """A step that is pending when some step ends, with its position and its bit in that window."""

    position: int
    bit: int
    need: int
    becomes: int


class _Window(NamedTuple):
    """The steps that are pending when one step ends.

    `bit` identifies the step that ends at `end`. `moves` are the steps that change the register,
    earliest end first. `looks` maps a value to the bits of the read-only steps that need it.
    `blank` has the bits of writes whose values are never observed.
    """

    end: int
    position: int
    bit: int
    moves: list[_Open]
    looks: dict[int, int]
    watchers: list[_Open]
    blank: int


class _Loose(NamedTuple):
    """A group of interchangeable open-ended steps, which are used in order of their start.

    The number that have taken effect is stored in `_Place.used`, starting at bit `shift`.
    """

    need: int
    becomes: int
    positions: list[int]
    begins: list[int]
    shift: int
    limit: int


class _Place(NamedTuple):
    """A search state.

    `window` is the index of the first step end that is not yet explained. `done` has the bits of
    that window's steps that have taken effect. `held` is the register's value. `used` packs the
    number of open-ended steps used from each group.
    """

    window: int
    done: int
    held: int
    used: int


class _Move(NamedTuple):
    position: int
    bit: int
    held: int
    used: int
    hides: bool


_Ways = dict[_Place, tuple[_Place, _Move] | None]
"""Maps each visited state to its predecessor and the move that led to it."""


class OrderSearch:
    """A linearization search over the steps of one register with the initial value `start`.

    All begin and end times must be distinct.
    """

    def __init__(self, steps: Sequence[SearchStep], start: int) -> None:
        self._start = start
        self._needed = dict.fromkeys(step.need for step in steps if step.need != ANY)
        self._windows = self._make_windows(steps)
        self._guards = 0
        self._loose = self._make_loose(steps)
        self._loose_to: dict[int, list[_Loose]] = {}
        for loose in self._loose:
            self._loose_to.setdefault(loose.becomes, []).append(loose)
        self._loose_needs = dict.fromkeys(loose.need for loose in self._loose if loose.need != ANY)

    def _make_windows(self, steps: Sequence[SearchStep]) -> list[_Window]:
        """Build a window for each step's end, in time order. Bits are reused after their step ends."""
        moments: list[tuple[int, int]] = []
        for position, step in enumerate(steps):
            if step.end is not None:
                moments += ((step.begin, position), (step.end, position))
        moments.sort()
        windows: list[_Window] = []
        open_steps: dict[int, _Open] = {}
        free: list[int] = []
        for moment, position in moments:
            step = steps[position]
            if moment == step.begin:
                slot = free.pop() if free else len(open_steps)
                open_steps[position] = _Open(position, 1 << slot, step.need, step.becomes)
                continue
            windows.append(self._window(steps, moment, position, open_steps))
            free.append(open_steps.pop(position).bit.bit_length() - 1)
        return windows

    def _window(
        self, steps: Sequence[SearchStep], end: int, position: int, open_steps: dict[int, _Open]
    ) -> _Window:
        ends = sorted(open_steps.values(), key=lambda other: steps[other.position].end or 0)
        moves: list[_Open] = []
        watchers: list[_Open] = []
        looks: dict[int, int] = {}
        blank = 0
        for other in ends:
            if steps[other.position].only_looks:
                watchers.append(other)
                looks[other.need] = looks.get(other.need, 0) | other.bit
            else:
                moves.append(other)
                if other.need == ANY and other.becomes not in self._needed:
                    blank |= other.bit
        bit = open_steps[position].bit
        return _Window(end, position, bit, moves, looks, watchers, blank)

    def _make_loose(self, steps: Sequence[SearchStep]) -> list[_Loose]:
        """Group the open-ended steps by their effect, dropping the read-only ones."""
        kinds: dict[tuple[int, int], list[int]] = {}
        for position in sorted(range(len(steps)), key=lambda position: steps[position].begin):
            step = steps[position]
            if step.end is None and step.becomes not in (SAME, step.need):
                kinds.setdefault((step.need, step.becomes), []).append(position)
        found: list[_Loose] = []
        shift = 0
        for (need, becomes), positions in kinds.items():
            width = len(positions).bit_length()
            begins = [steps[position].begin for position in positions]
            found.append(_Loose(need, becomes, positions, begins, shift, (1 << width) - 1))
            self._guards |= 1 << shift + width
            shift += width + 1
        return found

    def run(self, most_places: int) -> Found:
        """Search for a linearization, visiting at most about `most_places` states.

        Open-ended steps make the search expensive, because any of them may explain a later reply.
        If there are any, a quarter of the budget is reserved for a relaxed search that can reuse
        them without limit. A history that fails even the relaxed search is not linearizable.
        """
        spare = most_places // 4 if self._loose else 0
        found = self._walk(most_places - spare, endless=False)
        if found.complete or found.blocked is not None or not self._loose:
            return found
        relaxed = self._walk(spare, endless=True)
        places = found.places + relaxed.places
        return found._replace(blocked=relaxed.blocked, places=places)

    def _walk(self, most_places: int, endless: bool) -> Found:
        windows = self._windows
        first = self._settle(_Place(0, 0, self._start, 0))
        came: _Ways = {first: None}
        known: dict[tuple[int, int, int], list[int]] = {first[:3]: [first.used]}
        if first.window == len(windows):
            return self._found(came, first, complete=True)
        furthest = first
        walk = [(first, self._moves(first, endless))]
        while walk:
            place, moves = walk[-1]
            if not moves:
                walk.pop()
                continue
            move = moves.pop()
            after = self._settle(self._make(place, move))
            if after in came:
                continue
            alike = known.setdefault(after[:3], [])
            if self._is_no_better(after.used, alike):
                continue
            alike.append(after.used)
            came[after] = (place, move)
            if after.window == len(windows):
                return self._found(came, after, complete=True)
            if len(came) > most_places:
                return self._found(came, furthest, complete=False)._replace(blocked=None)
            if after.window >= furthest.window and self._is_further(after, furthest):
                furthest = after
            walk.append((after, self._moves(after, endless)))
        return self._found(came, furthest, complete=False)

    def _is_no_better(self, used: int, alike: list[int]) -> bool:
        """Return whether a visited state in `alike` dominates a state with the counts `used`.

        It does if it has used no more open-ended steps from any group.
        """
        # The guard bits between the counts survive the subtraction only if no count in `other` is
        # higher.
        guards = self._guards
        guarded = used | guards
        return any(guarded - other & guards == guards for other in alike[-COMPARED:])

    @staticmethod
    def _is_further(one: _Place, other: _Place) -> bool:
        if one.window != other.window:
            return one.window > other.window
        return one.done.bit_count() > other.done.bit_count()

    def _make(self, place: _Place, move: _Move) -> _Place:
        """Return the state after a move. An unconditional write also absorbs unobserved writes."""
        done = place.done | move.bit
        if move.hides:
            done |= self._windows[place.window].blank
        return _Place(place.window, done, move.held, move.used)

    def _settle(self, place: _Place) -> _Place:
        """Apply all read-only steps that match the register, and advance to the first unexplained end.

        Applying them eagerly never rules out a linearization.
        """
        window, done, held, used = place
        windows = self._windows
        while window < len(windows):
            here = windows[window]
            done |= here.looks.get(held, 0)
            if not done & here.bit:
                break
            done ^= here.bit
            window += 1
        return _Place(window, done, held, used)

    def _moves(self, place: _Place, endless: bool) -> list[_Move]:
        """Return the possible moves from a state, with the most promising last.

        Steps that need the current value are best, then writes by earliest end, then open-ended
        steps.
        """
        here = self._windows[place.window]
        held, used = place.held, place.used
        exact: list[_Move] = []
        writes: list[_Move] = []
        wanted: dict[int, None] = {}
        for position, bit, need, becomes in here.moves:
            if place.done & bit:
                continue
            if need == ANY:
                writes.append(_Move(position, bit, becomes, used, True))
            elif need == held:
                exact.append(_Move(position, bit, becomes, used, False))
            else:
                wanted[need] = None
        if not self._loose:
            moves = exact + writes
            moves.reverse()
            return moves
        for watcher in here.watchers:
            if not place.done & watcher.bit:
                wanted[watcher.need] = None
        wanted.update(self._loose_needs)  # Try indirect routes to a needed value last.
        extra: list[_Move] = []
        for value in wanted:
            if value != held:
                for loose in self._loose_to.get(value, ()):
                    extra += self._loose_moves(place, here, loose, endless)
        moves = exact + writes + extra
        moves.reverse()
        return moves

    @staticmethod
    def _loose_moves(place: _Place, here: _Window, loose: _Loose, endless: bool) -> list[_Move]:
        if loose.need not in (ANY, place.held):
            return []
        count = place.used >> loose.shift & loose.limit
        if count == len(loose.positions) or loose.begins[count] > here.end:
            return []
        used = place.used if endless else place.used + (1 << loose.shift)
        return [_Move(loose.positions[count], 0, loose.becomes, used, loose.need == ANY)]

    def _found(self, came: _Ways, last: _Place, complete: bool) -> Found:
        """Build the search result by tracing the path back from the state `last`."""
        way: list[tuple[_Place, _Move]] = []
        place = last
        while (step := came[place]) is not None:
            way.append(step)
            place = step[0]
        way.reverse()
        order: list[int] = []
        self._tell_seen(_Place(0, 0, self._start, 0), order)
        for place, move in way:
            if move.hides:
                self._tell_hidden(place, move, order)
            order.append(move.position)
            self._tell_seen(self._make(place, move), order)
        blocked = None if complete else self._windows[last.window].position
        return Found(complete, order, blocked, len(came))

    def _tell_hidden(self, place: _Place, move: _Move, order: list[int]) -> None:
        here = self._windows[place.window]
        hidden = here.blank & ~place.done & ~move.bit
        order += [step.position for step in here.moves if step.bit & hidden]

    def _tell_seen(self, place: _Place, order: list[int]) -> None:
        """Append to `order` the read-only steps that take effect when the search settles at `place`."""
        window, done = place.window, place.done
        while window < len(self._windows):
            here = self._windows[window]
            seen = here.looks.get(place.held, 0) & ~done
            order += [step.position for step in here.watchers if step.bit & seen]
            done |= seen
            if not done & here.bit:
                return
            done ^= here.bit
            window += 1


__all__ = ["ANY", "SAME", "Found", "OrderSearch", "SearchStep"]
