using System.Globalization;
using ScenarioGrid.Analysis.Deciding;
using ScenarioGrid.Analysis.Evidence;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Analysis.Search;

/// <summary>Has a cluster run some cells of a campaign and the work that follows them.</summary>
/// <param name="campaign">The campaign.</param>
/// <param name="cells">The cell numbers, in ascending order.</param>
/// <param name="followUp">The work, as described by <see cref="FollowUp"/>.</param>
/// <returns>The evidence, with the cell numbers of <paramref name="campaign"/>.</returns>
public delegate Task<DecisionEvidence> FollowUpRunner(Campaign campaign, IReadOnlyList<long> cells, string followUp);

/// <summary>The names of the work that can follow a sweep instead of its decision.</summary>
public static class FollowUp
{
    /// <summary>Nothing is simulated after the sweep.</summary>
    public const string None = "none";

    /// <summary>The checks of the single configuration of a reverse stress test.</summary>
    public const string Assessment = "assessment";

    private const string ChallengePrefix = "challenge-";

    /// <summary>A search keeps all its cells. They may take the memory of this many shortlists.</summary>
    private const int MaxShortlists = 8;

    /// <summary>Creates the work that follows a sweep, or returns null if there is none.</summary>
    /// <param name="campaign">The submitted campaign.</param>
    /// <param name="followUp">The name of the work, or null for the decision.</param>
    /// <exception cref="FormatException">The name is unknown or does not suit the campaign.</exception>
    public static SweepDecision? Begin(Campaign campaign, string? followUp)
    {
        if (followUp is null or None)
        {
            return followUp is null ? new SweepDecision(campaign) : null;
        }

        var cells = campaign.Sweep.Only ?? [];
        var fitsInMemory = cells.Count <= MaxShortlists * SweepDecision.GetCapacity(campaign);
        if (cells.Count == 0 || campaign.Limits.Count == 0 || !fitsInMemory)
        {
            throw new FormatException(
                "a followUp other than 'none' needs limits, and a 'sweep.only' whose results fit in memory");
        }

        var whole = campaign.WithAllCells();
        CellResult Renumber(CellResult result) => result with { Cell = cells[(int)result.Cell] };
        if (followUp == Assessment && cells.Count == 1)
        {
            return new SweepDecision(campaign)
            {
                SearchWork = (results, runner, stop) =>
                    ReverseStressTest.GatherEvidence(whole, Renumber(results[0]), runner, stop),
            };
        }

        var open = whole.WithoutProposal();
        var stages = ParseStages(followUp, cells.Count);
        return new SweepDecision(campaign, capacity: cells.Count)
        {
            SearchWork = (results, runner, stop) =>
            {
                // Each challenge builds on the evidence and the budgets of the earlier ones.
                var challenge = RobustSearch.CreateChallenge(open, runner, stop);
                var evidence = DecisionEvidence.None;
                foreach (var stage in stages.Distinct().Order())
                {
                    evidence = challenge([.. results.Where(r => stages[(int)r.Cell] <= stage).Select(Renumber)]);
                }

                return evidence;
            },
        };
    }

    /// <summary>Names a series of challenges by attackers, such as "challenge-12x0-3x1-5x0".</summary>
    /// <param name="stages">For each cell, the number of the first challenge in which it takes part.</param>
    internal static string FormatChallenge(IReadOnlyList<int> stages)
    {
        var starts = Enumerable.Range(0, stages.Count).Where(i => i == 0 || stages[i] != stages[i - 1]).ToList();
        var ends = starts.Skip(1).Append(stages.Count);
        var runs = starts.Zip(ends, (start, end) => FormattableString.Invariant($"{end - start}x{stages[start]}"));
        return ChallengePrefix + string.Join('-', runs);
    }

    private static List<int> ParseStages(string followUp, int cells)
    {
        const string Problem = "followUp must be 'none', 'assessment' of one cell, or a challenge of every cell";
        static int Parse(string text, int max) =>
            int.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var number) && number <= max
                ? number
                : throw new FormatException(Problem);

        var isChallenge = followUp.StartsWith(ChallengePrefix, StringComparison.Ordinal);
        var stages = new List<int>();
        foreach (var run in isChallenge ? followUp[ChallengePrefix.Length..].Split('-') : [])
        {
            stages.AddRange(run.Split('x') is [var count, var stage]
                ? Enumerable.Repeat(Parse(stage, cells), Parse(count, cells - stages.Count))
                : throw new FormatException(Problem));
        }

        return stages.Count == cells ? stages : throw new FormatException(Problem);
    }
}
