"""The number of seeds that a proof runs."""

from tests.seeds import seed_count


def test_long_campaign_runs_a_tenth_of_its_seeds_and_at_least_one(monkeypatch):
    monkeypatch.delenv("ALL_SEEDS", raising=False)
    assert [seed_count(1000), seed_count(2)] == [100, 1]


def test_variable_restores_all_seeds(monkeypatch):
    monkeypatch.setenv("ALL_SEEDS", "yes")
    assert seed_count(1000) == 1000
