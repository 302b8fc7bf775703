using ScenarioGrid.Analysis.Checks;
using ScenarioGrid.Analysis.Gating;
using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Cases;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Kernel.Components;

namespace ScenarioGrid.Analysis.PassChecks;

/// <summary>The comparison of the first paths of a case at the horizon and at the end of a continuation.</summary>
/// <remarks>
/// Fees and random thefts grow with any horizon. If a figure moves, a control without stress is therefore continued
/// too, and its growth is subtracted. Credit losses get no such allowance.
/// </remarks>
internal sealed record HorizonTrial(CellInspector Inspector, RequiredCase Case, Continuation Continuation, int Paths)
{
    /// <summary>The factor by which a running cost may speed up, as with compound interest (assumed).</summary>
    private const double MaxSpeedUp = 2;

    /// <summary>The indices of the limits that the continuation tests, or null for all.</summary>
    public IReadOnlyList<int>? JudgedLimits { get; init; }

    /// <summary>The case at the horizon, and at the end of the continuation.</summary>
    public CaseRequest[] Requests => [Inspector.CreateRequest(Case, Paths), Continue(Continuation)];

    /// <summary>The indices of the limits on declared losses and on means, which level off in the end.</summary>
    public IEnumerable<int> SettlingLimits => Limits.Where(limit => GetTerms(limit).All(Settles));

    /// <summary>The number of base ticks beyond the horizon.</summary>
    public double WaitedTicks => Math.Round((Continuation.Horizon - Campaign.Grid.Horizon) / Campaign.Grid.BaseTick);

    /// <summary>The end of the continuation, rounded up to whole hours if the tick allows that.</summary>
    public double RoundedHorizon => TimeSpan.SecondsPerHour % Campaign.Grid.BaseTick == 0
        ? Math.Ceiling(Continuation.Horizon / TimeSpan.SecondsPerHour) * TimeSpan.SecondsPerHour
        : Continuation.Horizon;

    private Campaign Campaign => Inspector.Campaign;

    private IEnumerable<int> Limits => Enumerable.Range(0, Campaign.Limits.Count);

    /// <summary>Returns the trial with a multiple of the time beyond the horizon, rounded down to base ticks.</summary>
    public HorizonTrial MultiplyWait(double factor) => WaitFor(Math.Floor(factor * WaitedTicks));

    /// <summary>Returns the trial with a number of base ticks beyond the horizon.</summary>
    public HorizonTrial WaitFor(double ticks)
    {
        var horizon = Campaign.Grid.Horizon + ticks * Campaign.Grid.BaseTick;
        return this with { Continuation = Continuation with { Horizon = horizon } };
    }

    /// <summary>Returns the error with which the continued case ends, or null.</summary>
    public string? FindError() => Inspector.Run(Requests)[^1].Error;

    /// <summary>Returns true if a limit includes a bounded loss, and also grows in the control.</summary>
    public bool MayLoseToChance(List<LaterChange> changes)
    {
        bool IsBounded(int term) => Inspector.GetPort(Case, term) is { IsCreditLoss: false } port
            && (port.HasExposure || port.IsReserve || port.Peak is not null);
        return Limits.Any(limit => changes[limit].Accrues && GetTerms(limit).Any(IsBounded));
    }

    /// <summary>Returns the control at both times, or nothing if no limit needs it.</summary>
    public CaseRequest[] GetControlRequests()
    {
        if (Run(Requests) is not { } stressed || !Limits.Any(limit => NeedsControl(limit, stressed)))
        {
            return [];
        }

        var creditLosses = Limits.SelectMany(GetTerms).Where(IsCreditLoss);
        var control = Continuation with { IsControl = true, OmittedTerms = [.. creditLosses] };
        var atHorizon = control with { Horizon = Campaign.Grid.Horizon };
        return [Continue(atHorizon), Continue(control)];
    }

    /// <summary>Returns the change of each limit, or null if the case could not be simulated.</summary>
    public List<LaterChange>? Measure()
    {
        if (Run(Requests) is not { } stressed)
        {
            return null;
        }

        var control = Run(GetControlRequests());
        ResultPair GetPair(int limit) => IsJudged(limit) ? stressed : stressed with { After = stressed.Before };
        LaterChange GetChange(int limit) =>
            control is not null && NeedsControl(limit, stressed) && !IsDrained(limit, control)
                ? CompareWithControl(limit, stressed, control)
                : Compare(limit, GetPair(limit));
        return [.. Limits.Select(GetChange)];
    }

    /// <summary>Returns the figures that become materially worse, but stay within their limits.</summary>
    /// <remarks>A trial on fewer paths than the run contributes only its paired difference.</remarks>
    public IEnumerable<LaterValue> FindLaterValues(List<LaterChange> changes)
    {
        const double MaterialShare = 0.05;
        const double MinShareOfLimit = 1e-4;
        foreach (var (limit, change) in changes.Index())
        {
            var stated = Case.Criteria[Campaign.Objectives.Count + limit].Value;
            var shift = change.Value - change.ValueBefore;
            var isMaterial =
                change.UsedHeadroom > MinShareOfLimit && Math.Abs(shift) > MaterialShare * Math.Abs(stated);
            if (isMaterial)
            {
                yield return new LaterValue(limit, Paths < Case.Request.Paths ? stated + shift : change.Value);
            }
        }
    }

    /// <summary>Returns true if the completed tactic loses more than its attacker accepts.</summary>
    public bool IsRefusedByAttacker() => Inspector.IsRefusedByAttacker(Case, Inspector.Run(Requests)[^1]);

    private CaseRequest Continue(Continuation continuation) => Inspector.CreateRequest(Case, Paths, continuation);

    private ResultPair? Run(CaseRequest[] requests) =>
        Inspector.Run(requests) is [{ Error: null } before, { Error: null } after] ? new(before, after) : null;

    /// <remarks>In a sum, an income can offset a later loss, so that the figure does not move.</remarks>
    private bool NeedsControl(int limit, ResultPair stressed) =>
        IsJudged(limit) && !GetTerms(limit).All(IsCreditLoss) && (IsSum(limit) || Compare(limit, stressed).Moves);

    private bool IsJudged(int limit) => JudgedLimits?.Contains(limit) ?? true;

    /// <summary>
    /// Returns true if a rule's loss outgrows its pace so far on every path, without stress or chance.
    /// </summary>
    /// <remarks>That is a reserve which runs out, and no running cost.</remarks>
    private bool IsDrained(int limit, ResultPair control)
    {
        bool IsCertainLoss(MeasureSpec term) =>
            term.Port.IsLoss && Campaign.Instances[term.Instance].Kind.Program is { HasRandomEvents: false };
        var growth = MaxSpeedUp * Continuation.Horizon / Campaign.Grid.Horizon;
        var paths = control.Before.PathValues[limit].Zip(control.After.PathValues[limit]);
        return GetTerms(limit).Any(term => IsCertainLoss(Campaign.Measures[term]))
            && paths.All(losses => losses.Second > growth * Math.Abs(losses.First));
    }

    private LaterChange Compare(int limit, ResultPair pair) =>
        Compare(limit, GetEstimate(limit, pair.Before), GetEstimate(limit, pair.After));

    private LaterChange Compare(int limit, Estimate before, Estimate after)
    {
        var spec = Campaign.Limits[limit];

        // A rule's loss on slightly too few paths leaves a percentile at 0, and moves only the end of its interval.
        var adverseEnd = spec.IsUpper ? after.High : after.Low;
        if (spec.Evaluate(before).Verdict == Verdict.Pass && spec.Evaluate(after).Verdict == Verdict.Undecided
            && double.IsFinite(adverseEnd) && GetTerms(limit).Any(IsOfRule))
        {
            after = after with { Value = adverseEnd };
        }

        return new LaterChange(Case.Limits[limit].Margin, spec.Evaluate(before), spec.Evaluate(after), after.Value)
        {
            ValueBefore = before.Value,
        };
    }

    private LaterChange CompareWithControl(int limit, ResultPair stressed, ResultPair control)
    {
        var after = SubtractControl(limit, stressed.After, control);
        var accrues = Compare(limit, after, GetEstimate(limit, stressed.After)).Moves;
        return Compare(limit, GetEstimate(limit, stressed.Before), after) with { Accrues = accrues };
    }

    /// <summary>Subtracts path by path, so that random thefts on some paths cannot hide an attack on others.</summary>
    private Estimate SubtractControl(int limit, CellResult after, ResultPair control)
    {
        var spec = Case.GetLimit(Campaign, limit);
        double GetAccrual(double atHorizon, double atEnd)
        {
            // A random theft can close a bridge forever. Such a path shows nothing about the stress, and is left out.
            var growth = atEnd - atHorizon;
            if (double.IsPositiveInfinity(growth) && Array.Exists(control.After.PathValues[limit], double.IsFinite))
            {
                return double.NaN;
            }

            return double.IsFinite(growth) && (IsSum(limit) || spec.AdverseSign * growth > 0) ? growth : 0;
        }

        var accruals = control.Before.PathValues[limit].Zip(control.After.PathValues[limit], GetAccrual);
        double[] values = [.. after.PathValues[limit].Zip(accruals, (value, accrual) => value - accrual)];
        return spec.Estimator.Evaluate(new Sample(values));
    }

    private Estimate GetEstimate(int limit, CellResult result) =>
        result.GetBaseCriteria(Campaign)[Campaign.Objectives.Count + limit];

    private IReadOnlyList<int> GetTerms(int limit) => Campaign.GetTerms(Campaign.Limits[limit]);

    private bool Settles(int measure) => Inspector.GetPort(Case, measure)
        is { IsCreditLoss: true } or { HasExposure: true } or { Aggregation: Aggregation.Mean };

    private bool IsOfRule(int measure) =>
        Campaign.Instances[Campaign.Measures[measure].Instance].Kind.Program is not null;

    private bool IsSum(int limit) => GetTerms(limit).Count > 1;

    private bool IsCreditLoss(int measure) => Inspector.GetPort(Case, measure).IsCreditLoss;

    private sealed record ResultPair(CellResult Before, CellResult After);
}
