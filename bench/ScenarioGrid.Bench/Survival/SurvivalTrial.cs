using ScenarioGrid.Analysis.Evidence;
using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Analysis.Selection;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Cases;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Bench.Survival;

/// <summary>The outcome of one unseen stress case.</summary>
/// <param name="Case">The stress case.</param>
/// <param name="Survivor">The recommended cell if it survives, or else another that does, or null if none does.</param>
internal sealed record CaseOutcome(StressCase Case, long? Survivor);

/// <summary>The out-of-sample test of one run's recommendation.</summary>
/// <param name="state">The finished run.</param>
/// <param name="recommended">The recommended cell.</param>
/// <param name="paths">The number of paths per case.</param>
/// <param name="seed">The seed of the cases, their paths and the tactics.</param>
internal sealed class SurvivalTrial(DecisionState state, EvaluatedCell recommended, int paths, uint seed)
{
    /// <summary>The first offset from the campaign's seed. A run uses only smaller ones.</summary>
    private const uint FirstSeedOffset = 1_000_000;

    /// <summary>The number of offsets that are reserved for each seed of the benchmark.</summary>
    private const uint OffsetsPerSeed = 100_000;

    private readonly LocalCaseRunner _runner = new(
        UnseenCases.AddUncertainties(state.Campaign),
        new ParallelOptions { MaxDegreeOfParallelism = Environment.ProcessorCount });

    /// <summary>Draws stress cases and finds a configuration that survives each of them.</summary>
    public IReadOnlyList<CaseOutcome> RunStressCases(int count)
    {
        var cases = UnseenCases.Draw(UnseenCases.AddUncertainties(state.Campaign).StressCases, count, seed);
        var results = _runner.Run([.. cases.Select((stressCase, i) => CreateRequest(recommended, stressCase, i))]);
        return [.. cases.Select((stressCase, i) =>
            new CaseOutcome(stressCase, Survives(results[i]) ? recommended.Index : FindSurvivor(stressCase, i)))];
    }

    /// <summary>Searches the tactics of every attack against the recommendation in the base case.</summary>
    public IReadOnlyList<TacticSearchResult> SearchTactics(int tactics)
    {
        var audit = new TacticAudit(paths) { Tactics = tactics, SeedOffset = GetSeedOffset(OffsetsPerSeed / 2) };
        return tactics == 0 ? [] : audit.Search(state.Campaign, recommended.Settings, _runner);
    }

    /// <summary>Tries the other configurations on the same paths, the likeliest first, until one survives.</summary>
    private long? FindSurvivor(StressCase stressCase, int index)
    {
        var others = state.Frontier.Cells.Where(cell => cell.Index != recommended.Index)
            .OrderBy(cell => cell.Verdict == Verdict.Fail)
            .ThenByDescending(cell => cell.Margin);
        foreach (var cells in others.Chunk(Environment.ProcessorCount))
        {
            var results = _runner.Run([.. cells.Select(cell => CreateRequest(cell, stressCase, index))]);
            if (cells.Where((_, position) => Survives(results[position])).FirstOrDefault() is { } survivor)
            {
                return survivor.Index;
            }
        }

        return null;
    }

    private CaseRequest CreateRequest(EvaluatedCell cell, StressCase stressCase, int index) =>
        new([.. cell.Settings, .. stressCase.Settings!], paths) { SeedOffset = GetSeedOffset((uint)index) };

    private uint GetSeedOffset(uint index) => unchecked(FirstSeedOffset + seed * OffsetsPerSeed + index);

    /// <summary>Returns true if a case has no error and every estimate is within its limit.</summary>
    private bool Survives(CellResult result) => result.Error is null
        && Frontier.EvaluateCell(state.Campaign, state.Grid, result).Limits
            .All(limit => limit.Verdict != Verdict.Fail && limit.EstimateViolation == 0);
}
