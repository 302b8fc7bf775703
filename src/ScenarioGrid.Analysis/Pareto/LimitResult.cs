using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Kernel.Units;

namespace ScenarioGrid.Analysis.Pareto;

/// <summary>The estimate of one limit in one case of a configuration.</summary>
/// <param name="Limit">The index of the limit.</param>
/// <param name="Estimate">The estimate.</param>
/// <param name="Outcome">Its comparison with the limit.</param>
public sealed record LimitResult(int Limit, Estimate Estimate, LimitVerdict Outcome)
{
    /// <summary>The name of the stress case, or null for the base case.</summary>
    public string? StressCase { get; init; }

    /// <summary>The attack whose searched tactic gives the estimate, or null for the tactics in the file.</summary>
    public string? Attack { get; init; }

    public Verdict Verdict => Outcome.Verdict;

    /// <summary>Returns the results that count for the verdict of a cell, starting with the base case.</summary>
    /// <remarks>By default, it omits medians that meet their limit.</remarks>
    public static List<LimitResult> List(
        Campaign campaign, EvaluatedCell cell, CellResult result, bool hasAllMedians = false)
    {
        IEnumerable<LimitResult> Read(Estimate[] criteria, string? stressCase) =>
            Evaluate(campaign, criteria.Skip(campaign.Objectives.Count))
                .Select(limit => limit with { StressCase = stressCase });

        var results = Read(result.GetBaseCriteria(campaign), stressCase: null).ToList();
        results.AddRange(cell.StressCases.Zip(result.StressCases).SelectMany(c => Read(c.Second, c.First.Name)));
        foreach (var attack in cell.AttackCases.Where(attack => !attack.IsDisregarded))
        {
            var ofAttack = Read(attack.Criteria, attack.StressCase).Select(r => r with { Attack = attack.Attack });
            results.AddRange(ofAttack.Where(limit => attack.Verdict != Verdict.Pass || limit.Verdict == Verdict.Pass));
        }

        var byMedian = cell.StressCases.Where(outcome => outcome.UsesMedians).Select(c => c.Name).ToList<string?>();
        results.RemoveAll(
            limit => !hasAllMedians && byMedian.Contains(limit.StressCase) && limit.Verdict == Verdict.Pass);
        return results.ConvertAll(limit => byMedian.Contains(limit.StressCase)
            ? limit with { Outcome = limit.Outcome with { UsesMedian = true } }
            : limit);
    }

    /// <summary>Returns the result with the worst verdict and, among those, the least headroom. It may be null.
    /// </summary>
    /// <remarks>A breach in dollars comes first, because it shows what is at stake.</remarks>
    public static LimitResult? FindTightest(Campaign campaign, IEnumerable<LimitResult> results)
    {
        bool IsInDollars(LimitSpec limit) => campaign.GetUnit(limit.Measure, limit.Statistic) == Usd.Info;
        return results.OrderByDescending(result => result.Verdict == Verdict.Fail)
            .ThenByDescending(result => result.Verdict == Verdict.Undecided)
            .ThenByDescending(result => result.Verdict == Verdict.Fail && IsInDollars(campaign.Limits[result.Limit]))
            .ThenBy(result => result.Outcome.Margin)
            .FirstOrDefault();
    }

    /// <summary>Returns the tightest limit that needs a simulation. The campaign must have one.</summary>
    /// <param name="campaign">The campaign.</param>
    /// <param name="estimates">The estimate of each limit in one case.</param>
    public static LimitResult FindSimulated(Campaign campaign, Estimate[] estimates) =>
        FindTightest(campaign, Evaluate(campaign, estimates).Where(result => !campaign.Limits[result.Limit].IsExact))!;

    /// <summary>Compares the estimate of each limit in one case with that limit.</summary>
    public static IEnumerable<LimitResult> Evaluate(Campaign campaign, IEnumerable<Estimate> estimates) =>
        estimates.Select((value, index) => new LimitResult(index, value, campaign.Limits[index].Evaluate(value)));
}
