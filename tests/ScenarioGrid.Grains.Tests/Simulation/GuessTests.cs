using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Engine.Cases;

namespace ScenarioGrid.Grains.Tests.Simulation;

/// <summary>Tests of the cases that idle workers start before a decision asks for them, in virtual time.</summary>
[Trait("Length", "Long")]
public sealed class GuessTests
{
    /// <summary>A decision of ten rounds, each of which leaves most workers idle.</summary>
    private static readonly SimulationOptions Plain = new()
    {
        Silos = 4, Slots = 32, Clients = 1, MinCells = 20, MaxCells = 20, Cases = 120, CellSeconds = 1,
        SliceSeconds = 0.05, MayFail = false,
    };

    private static readonly SimulationOptions Guessing = Plain with { Guesses = Chance.Likely };

    /// <summary>Wrong guesses that would occupy every worker for a long time.</summary>
    private static readonly SimulationOptions Flooding = Guessing with { WrongGuesses = 500, WrongGuessLength = 100 };

    [Fact]
    public void Right_guesses_shorten_a_decision_and_repeat_nothing()
    {
        var guessing = Run(Guessing);

        Assert.InRange(GetSeconds(guessing), 0, GetSeconds(Run(Plain)) / 3);
        Assert.Equal(0, guessing.Repeated);
    }

    [Fact]
    public void Wrong_guesses_that_fill_the_cluster_delay_neither_the_decision_nor_its_end()
    {
        var plain = Run(Plain);
        var flooded = Run(Flooding);

        Assert.InRange(flooded.Durations.Count(seconds => seconds > 10), 64, 500);
        Assert.InRange(flooded.Loop.Seconds, 0, 1.2 * plain.Loop.Seconds);
    }

    [Theory]
    [InlineData(Chance.Possible, 1, 80)]
    [InlineData(Chance.Likely, 500, 500)]
    public void Guesses_that_are_merely_possible_are_bounded_by_the_needed_work(Chance chance, int fewest, int most)
    {
        var simulation = Run(Guessing with { Guesses = chance, WrongGuesses = 500 });

        Assert.InRange(simulation.Executions.Keys.Count(task => IsWrongGuess(task.Cell)), fewest, most);
    }

    [Theory]
    [InlineData(CellBehaviour.Throws), InlineData(CellBehaviour.Hangs), InlineData(CellBehaviour.Crashes)]
    public void A_wrong_guess_that_fails_is_not_repeated_and_quarantines_nothing(CellBehaviour behaviour)
    {
        for (var seed = 1; seed <= 3; seed++)
        {
            var simulation = Run(Guessing with { WrongGuesses = 1, WrongGuessBehaviour = behaviour }, seed);

            Assert.Equal(behaviour == CellBehaviour.Crashes ? 1 : 0, simulation.PoisonCrashes);
            Assert.Equal(0, simulation.Store.Checker.HealthyQuarantined);
        }
    }

    [Fact]
    public void A_decision_is_right_after_the_loss_of_its_coordinator_while_guesses_run()
    {
        var simulation = new Simulation(1, Guessing with { WrongGuesses = 20 });
        Assert.Null(simulation.RunUntil(() => simulation.Store.Checker.StoredCases.Count >= 40));
        var stored = simulation.Store.Checker.StoredCases.ToHashSet();

        simulation.LiveSilos.First(silo => silo.Local.IsCoordinating).Node.Crash();

        Assert.Null(simulation.Run());
        Assert.True(simulation.Store.Checker is { Completed: 1, Decisions: [true] });
        Assert.DoesNotContain(simulation.Executions, task => task.Value > 1 && stored.Contains(-task.Key.Cell));
    }

    [Fact]
    public void A_guess_of_a_faulty_silo_is_verified_once_it_is_needed()
    {
        var simulation = new Simulation(1, Guessing with { FaultySilos = 1, WrongShare = 0, VerifiedShare = 1 });
        Assert.Null(simulation.RunUntil(() => simulation.ExecutedCells >= 20));
        var faulty = simulation.LiveSilos.First(silo => !silo.Local.IsCoordinating).Node;

        faulty.WrongShare = 1;

        Assert.Null(simulation.Run());
        Assert.Equal([faulty.Name], simulation.Store.FaultySilos);
        Assert.True(simulation.Store.Checker is { Completed: 1, Decisions: [.., true] });
    }

    [Fact]
    public void Likely_guesses_are_verified_early_and_a_dispute_over_an_unneeded_one_is_dropped()
    {
        var options = Guessing with { Silos = 2, Slots = 128, WrongGuesses = 20, VerifiedShare = 1 };
        var simulation = Run(options with { WrongGuessLength = 0.1, SilosDisagreeOnWrongGuesses = true });

        Assert.Contains(simulation.Executions, task => IsWrongGuess(task.Key.Cell) && task.Value == 2);
        Assert.Equal(0, simulation.Store.Checker.Disputed);
    }

    [Fact]
    public void Guesses_give_way_to_the_campaign_of_another_owner()
    {
        static double MeasureSecond(SimulationOptions options)
        {
            var simulation = new Simulation(1, options with { Priorities = [Priority.High, Priority.Low] });
            Assert.Null(simulation.RunUntil(() => simulation.Store.Checker.StoredCases.Count >= 24));
            var first = simulation.Executions.Keys.First().Campaign;
            var started = simulation.Loop.Seconds;
            var client = new SimulatedClient(simulation, 2);
            client.Node.Start(client.Run);
            Assert.Null(simulation.RunUntil(() => simulation.Executions.Keys.Count(t => t.Campaign != first) >= 140));
            return simulation.Loop.Seconds - started;
        }

        Assert.InRange(MeasureSecond(Flooding), 0, 1.2 * MeasureSecond(Plain));
    }

    private static bool IsWrongGuess(long task) => -task >= SimulatedDecision.FirstWrongGuess;

    private static double GetSeconds(Simulation simulation) =>
        simulation.Store.Checker.LastResultAt - simulation.Store.Checker.AcceptedAt;

    private static Simulation Run(SimulationOptions options, int seed = 1)
    {
        var simulation = new Simulation(seed, options);
        Assert.Null(simulation.Run());
        Assert.True(simulation.Store.Checker is { Completed: 1, Decisions: [.., true] });
        return simulation;
    }
}
