using System.Globalization;
using ScenarioGrid.Analysis.Deciding;
using ScenarioGrid.Analysis.Evidence;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Engine.Cases;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Grains.Contracts;
using ScenarioGrid.Grains.Coordination;
using ScenarioGrid.Grains.Execution;
using ScenarioGrid.Grains.JobStore;

namespace ScenarioGrid.Grains.Tests.Simulation;

/// <summary>A decision that asks for numbered cases in rounds. The correct result of a case is its number.</summary>
internal sealed class SimulatedDecision(Simulation simulation, PlanCache plans) : IDecisionService
{
    /// <summary>The number of the first case that is guessed but not needed.</summary>
    public const int FirstWrongGuess = 1_000_000;

    private const int CasesPerRound = 12;

    public async Task<SweepDecision?> BeginAsync(CampaignRecord campaign) => simulation.Options.Cases == 0
        ? null
        : new SweepDecision((await plans.GetAsync(campaign.Id, campaign.ContentHash)).Campaign);

    public async Task<TaskOutcome> JoinCellAsync(
        CampaignRecord campaign, long cell, ICaseQueue cases, CancellationToken stop)
    {
        var seed = (await plans.GetAsync(campaign.Id, campaign.ContentHash)).Campaign.Seed;
        var options = simulation.Options;
        var authors = new HashSet<string>();
        var isRight = await RunAsync(options.Cases + 1 + (int)cell * options.Ranges, options.Ranges, cases, authors);
        var result = isRight ? SimulatedCells.GetResult(seed, cell, options) : new CellResult(cell, [], "wrong range");
        return new TaskOutcome(0, cell / Shard.Capacity, cell, result.ToBytes()) { Contributors = [.. authors] };
    }

    public async Task<DecisionEvidence> GatherEvidenceAsync(
        CampaignRecord campaign, SweepDecision decision, ICaseQueue cases, CancellationToken stop)
    {
        var options = simulation.Options;
        using var guess = new Guess(parent: null, _ => null!, stop) { Chance = options.Guesses ?? default };
        if (options.Guesses is not null)
        {
            var numbers = Enumerable.Range(FirstWrongGuess, options.WrongGuesses)
                .Concat(Enumerable.Range(1, options.Cases));
            cases.Enqueue([.. numbers.Select(number => CreateTask(number) with { Guess = guess, PathTicks = 1 })]);
        }

        simulation.Store.Checker.RecordDecision(await RunAsync(first: 1, options.Cases, cases, authors: []));
        return DecisionEvidence.None;
    }

    public Task<byte[]?> DrawMapAsync(
        CampaignRecord campaign, DecisionState state, string resultHash, ICaseQueue cases, CancellationToken stop) =>
        Task.FromResult<byte[]?>(null);

    private CaseTask CreateTask(int number) => new(
        number.ToString(CultureInfo.InvariantCulture).PadRight(simulation.Options.RequestBytes), Paths: 16, "test");

    /// <summary>Asks for numbered cases, and returns true if all their results are correct.</summary>
    private async Task<bool> RunAsync(int first, int count, ICaseQueue cases, HashSet<string> authors)
    {
        var isRight = true;
        foreach (var round in Enumerable.Range(first, count).Chunk(CasesPerRound))
        {
            var tasks = Array.ConvertAll(round, CreateTask);
            cases.Enqueue(tasks);
            foreach (var (number, task) in round.Zip(tasks))
            {
                isRight &= (await task.Result.Task).Estimates[0].Value == number;
                authors.UnionWith(task.Author is { } author ? [author] : []);
            }
        }

        return isRight;
    }
}
