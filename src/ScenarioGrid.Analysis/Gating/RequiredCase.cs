using ScenarioGrid.Analysis.Checks;
using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Cases;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Analysis.Gating;

/// <summary>A case on which the verdict of a cell rests. Every check takes its cases from here.</summary>
/// <param name="Id">The identity of the case.</param>
/// <param name="Request">The request that repeats the case on the same paths.</param>
/// <param name="Criteria">The estimates of the objectives, followed by those of the limits.</param>
/// <param name="Limits">The verdicts of the limits.</param>
internal sealed record RequiredCase(CaseId Id, CaseRequest Request, Estimate[] Criteria, LimitVerdict[] Limits)
{
    /// <summary>The tactic that replaces the one in the file, or null.</summary>
    public AttackCaseResult? Tactic { get; private init; }

    /// <summary>The values of the uncertainties in a stress case with the tactics in the file.</summary>
    public double[] Uncertainties { get; private init; } = [];

    /// <summary>True for a stress case with the tactics in the file.</summary>
    public bool IsStatedStress => Id is { StressCase: not null, Tactic: null };

    /// <summary>The smallest relative headroom of any simulated limit or, without one, of any limit.</summary>
    /// <remarks>A tight exact limit would make all cases equal, so that a check could pick a mild one.</remarks>
    public double Margin => Limits.Where(limit => !limit.IsExact).Min(limit => (double?)limit.Margin)
        ?? Limits.Select(limit => limit.Margin).DefaultIfEmpty().Min();

    /// <summary>Lists the base case, the stress cases, and each of these under the tactics that were found.</summary>
    public static List<CaseId> ListIds(EvaluatedCell cell)
    {
        List<CaseId> ids = [CaseId.Base, .. cell.StressCases.Select(stress => new CaseId(stress.Name))];
        foreach (var (position, tactic) in cell.AttackCases.Index())
        {
            if (tactic is { Criteria.Length: > 0, IsDisregarded: false })
            {
                ids.Add(new CaseId(tactic.StressCase, position));
            }
        }

        return ids;
    }

    /// <summary>Returns the cases of <see cref="ListIds"/>, in the same order.</summary>
    public static List<RequiredCase> FindAll(Campaign campaign, EvaluatedCell cell, CellResult result)
    {
        var addresses = CaseAddress.FindAll(result).ToList();
        var cases = new List<RequiredCase>();
        foreach (var (position, id) in ListIds(cell).Index())
        {
            cases.Add(id.Tactic is { } tactic
                ? FromTactic(campaign, id, cell.AttackCases[tactic])
                : FromSweep(id, addresses[position]));
        }

        return cases;

        RequiredCase FromSweep(CaseId id, CaseAddress address)
        {
            var criteria = address.GetCriteria(campaign, result);
            double[] uncertainties = [.. address.GetUncertainties(campaign, result)];
            var request = new CaseRequest([.. cell.Settings, .. uncertainties], address.CountPaths(campaign, result));
            var limits = StressCaseVerdict.Evaluate(campaign, criteria);
            return new RequiredCase(id, request, criteria, limits) { Uncertainties = uncertainties };
        }
    }

    /// <summary>Returns true if a case has no row for a check, as after a further tactic was found.</summary>
    public static bool LacksResult(EvaluatedCell cell, PassCheck check)
    {
        var recorded = cell.Checks.Where(result => result.Check == check).Select(result => result.Case);
        return ListIds(cell).Except(recorded).Any();
    }

    /// <summary>Returns one row for each case. Those that a check left out are marked as not checked.</summary>
    public static List<CaseCheck> Complete(List<RequiredCase> cases, PassCheck check, IEnumerable<CaseCheck> results)
    {
        var byCase = results.ToDictionary(result => result.Case);
        return cases.ConvertAll(c => byCase.GetValueOrDefault(c.Id) ?? new(c.Id, check, CaseOutcome.NotChecked));
    }

    /// <summary>Returns a limit as this case tests it. Some stress cases are judged by medians.</summary>
    public LimitSpec GetLimit(Campaign campaign, int index)
    {
        var limit = campaign.Limits[index];
        return campaign.UsesMedians(Request.Settings)
            ? limit with { Statistic = StressCase.ToMedian(limit.Statistic) }
            : limit;
    }

    /// <summary>Returns the result of a check that found nothing against this case.</summary>
    public CaseCheck Hold(PassCheck check) => new(Id, check, CaseOutcome.Holds);

    /// <summary>Returns the result of a check that was made in a tighter case instead.</summary>
    public CaseCheck Cover(PassCheck check, CaseId tighter) =>
        new(Id, check, CaseOutcome.Covered) { CoveredBy = tighter };

    /// <summary>Returns the result of a check that withholds the pass of this case.</summary>
    public CaseCheck Withhold(PassCheck check, CaseOutcome outcome, Finding reason) =>
        new(Id, check, outcome) { Reason = reason with { Parent = Id.StressCase } };

    /// <summary>Returns the result of a check that asks for further limits.</summary>
    public CaseCheck AskForLimits(PassCheck check, IReadOnlyList<Finding> missing) =>
        new(Id, check, CaseOutcome.Conditional) { MissingLimits = missing };

    private static RequiredCase FromTactic(Campaign campaign, CaseId id, AttackCaseResult tactic)
    {
        var request = new CaseRequest(tactic.Settings, tactic.Profit.Paths)
        {
            Overrides = tactic.Tactic,
            SeedOffset = tactic.SeedOffset,
        };
        var limits = StressCaseVerdict.Evaluate(campaign, tactic.Criteria);
        return new RequiredCase(id, request, tactic.Criteria, limits) { Tactic = tactic };
    }
}
