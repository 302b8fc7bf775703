using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Analysis.Selection;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Cases;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Kernel.Components;

namespace ScenarioGrid.Analysis.Tactics;

/// <summary>The simulated outcome of one tactic, and its verdict.</summary>
internal sealed class TacticTrial
{
    private readonly CaseRequest _request;
    private readonly CellResult _result;
    private readonly Estimate[] _criteria = [];

    public TacticTrial(AttackTarget target, Tactic tactic, CaseRequest request, CellResult result)
    {
        Target = target;
        Tactic = tactic;
        _request = request;
        _result = result;
        if (result.Error is null)
        {
            var campaign = target.Campaign;
            _criteria = result.GetBaseCriteria(campaign);
            Limits = StressCaseVerdict.Evaluate(campaign, _criteria);
        }

        Profit = GetMean(WellKnownNames.Ports.Profit) ?? Estimate.Exact(0, request.Paths);
        AttemptProbability = GetMean(WellKnownNames.Ports.Attempted)?.Value ?? 0;
        SuccessProbability = GetMean(WellKnownNames.Ports.Success)?.Value ?? 0;
        VictimLoss = GetMean(WellKnownNames.Ports.VictimLoss)?.Value ?? 0;
    }

    public AttackTarget Target { get; }

    public Tactic Tactic { get; }

    public int Paths => _request.Paths;

    public bool HasError => _result.Error is not null;

    /// <summary>The verdict of each limit of the campaign, or empty after an error.</summary>
    public IReadOnlyList<LimitVerdict> Limits { get; } = [];

    /// <summary>The attacker's mean simulated profit in USD. It is 0 for an attack that publishes none.</summary>
    public Estimate Profit { get; }

    public double AttemptProbability { get; }

    public double SuccessProbability { get; }

    /// <summary>The victims' mean loss in USD.</summary>
    public double VictimLoss { get; }

    /// <summary>True if the attacker acted on at least one path.</summary>
    public bool IsAttempted => AttemptProbability > 0 || VictimLoss > 0;

    /// <summary>True if the attacker's loss does not significantly exceed the loss that it accepts.</summary>
    public bool IsAcceptable =>
        !((_request.Retest is not null ? Profit.WidenForRepeatedTest() : Profit).High < -Target.Space.MaxLoss);

    /// <summary>True if the attacker's mean loss is within the loss that it accepts.</summary>
    public bool Pays => Profit.Value >= -Target.Space.MaxLoss;

    /// <summary>The smallest headroom of any limit that counts against the tactic. A breach is negative.</summary>
    public double Margin => CountedLimits.Select(limit => limit.Margin).Append(double.PositiveInfinity).Min();

    /// <summary>The verdict, as <see cref="AttackCaseResult.Verdict"/> defines it.</summary>
    public Verdict Verdict
    {
        get
        {
            if (HasError)
            {
                return Verdict.Undecided;
            }

            if (!IsAttempted || !IsAcceptable)
            {
                return Verdict.Pass;
            }

            if (Limits.Where(FailsThroughTactic).Any())
            {
                return Verdict.Fail;
            }

            var isOpen = CountedLimits.Any(limit => limit.Verdict != Verdict.Pass);
            return isOpen ? Verdict.Undecided : Verdict.Pass;
        }
    }

    /// <summary>True if the tactic breaks the configuration, and more paths are not expected to change that.</summary>
    public bool ClearlyBreaks => Verdict == Verdict.Fail && (Pays || Paths >= Target.Paths);

    /// <summary>
    /// True if the tactic may break the configuration, because it is acceptable and breaches a limit.
    /// </summary>
    public bool IsSuspected => IsAttempted && IsAcceptable && Margin < 0;

    private bool IsDisregarded => Verdict == Verdict.Pass && !StressCaseVerdict.Passes(CountedLimits);

    private bool IsFeasible => !HasError
        && !AttackFeasibility.IsInfeasible(Target.Campaign, _result, Target.Attack, Target.StressCase is not null);

    private IEnumerable<LimitVerdict> CountedLimits => Limits.Where((_, i) => !Target.IgnoredLimits.Contains(i));

    /// <summary>Returns true if the other trial has the same profit and the same limits.</summary>
    public bool HasSameOutcome(TacticTrial other) => Profit == other.Profit && Limits.SequenceEqual(other.Limits);

    /// <summary>Returns the test to which a trial on more paths belongs, or null if this one could not pass.</summary>
    /// <remarks>Without it, each further trial would be another chance of a false pass.</remarks>
    public SequentialTest? ContinueTest()
    {
        if (Paths < Target.Paths)
        {
            return null;
        }

        var undecided = Limits.Index().Where(limit => limit.Item.Verdict == Verdict.Undecided);
        int[] limits = [.. undecided.Select(limit => limit.Index).Union(_request.Retest?.Limits ?? [])];
        return new SequentialTest(Target.GetStages(), limits);
    }

    /// <summary>Returns the trial in the form in which a run stores it.</summary>
    public AttackCaseResult ToResult(AttackCaseOrigin origin)
    {
        var result = new AttackCaseResult(
            Target.Cell, Target.Attack.Name, Target.StressCase, _request.Overrides, _criteria, Profit, Verdict)
        {
            Settings = Target.Settings,
            SeedOffset = _request.SeedOffset,
            Origin = origin,
            Positions = Target.Space.Export(Tactic),
        };
        return result with
        {
            Capital = GetMean(WellKnownNames.Ports.Capital)?.Value ?? 0,
            VictimLoss = VictimLoss,
            AttemptProbability = AttemptProbability,
            MaxLoss = HasError ? 0 : Target.Space.MaxLoss,
            IsDisregarded = IsDisregarded,
            IsFeasible = IsFeasible,
            ReplacesLateTactic = Target.IsWrittenTooLate && IsFeasible,
            Error = _result.Error,
        };
    }

    private bool FailsThroughTactic(LimitVerdict limit, int index) =>
        limit.Verdict == Verdict.Fail && !Target.IgnoredLimits.Contains(index)
        && limit.EstimateViolation >= Target.UnrelatedViolations.ElementAtOrDefault(index);

    private Estimate? GetMean(string port) =>
        HasError ? null : ExcludingRunner.GetMean(Target.Campaign, _result, $"{Target.Attack.Name}.{port}");
}
