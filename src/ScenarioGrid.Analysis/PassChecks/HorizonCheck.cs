using ScenarioGrid.Analysis.Checks;
using ScenarioGrid.Analysis.Gating;
using ScenarioGrid.Analysis.Tactics;
using ScenarioGrid.Engine.Cases;

namespace ScenarioGrid.Analysis.PassChecks;

/// <summary>The check that no limit holds only because the scenario ends before its losses.</summary>
/// <remarks>
/// Some paths of every case are simulated with and without a continuation. If the later losses use a
/// noticeable share of a limit's headroom, all paths of the case decide whether the limit still holds. The same
/// applies to the tactics that no search tries because they outlast the horizon, and to <see cref="StuckLoans"/>.
/// </remarks>
internal sealed class HorizonCheck : IPassCheck
{
    /// <summary>The paths of the tightest cases if their stresses have ended (assumed).</summary>
    private const int FinishedPaths = 2 * CellInspector.ScreeningPaths;

    /// <summary>The paths on which rules are followed for longest (assumed).</summary>
    private const int RulePaths = 8;

    /// <summary>The share of a limit's headroom that a wait must use for a longer one to be tried (assumed).</summary>
    private const double BacklogShare = 0.02;

    /// <summary>The factor by which the wait then grows, and the number of times that it may (assumed).</summary>
    private const int WaitGrowth = 4;
    private const int MaxExtensions = 3;

    /// <inheritdoc/>
    public PassCheck Check => PassCheck.Horizon;

    /// <inheritdoc/>
    public IEnumerable<CaseCheck> Run(CellInspector inspector, List<RequiredCase> cases)
    {
        var tightest = FindTightest(cases);
        var trials = cases.ConvertAll(required => CreateTrial(inspector, required, tightest.Contains(required.Id)));
        var getWired = inspector.AnalyseByWiring(wired => wired);
        var lenders = trials.ConvertAll(trial => new StuckLoans(trial, getWired(trial.Case)));
        inspector.Run(trials.SelectMany(trial => trial.Requests).Concat(lenders.SelectMany(loans => loans.Requests)));
        inspector.Run(trials.SelectMany(trial => trial.GetControlRequests()));

        var neededHorizon = trials.Max(trial => trial.Continuation.Horizon);
        var pairs = trials.Zip(lenders, (trial, loans) => (Usual: trial, Stuck: loans.CreateTrial())).ToList();
        return inspector.ExamineCases(
            pairs, (own, pair) => Examine(pair.Usual with { Inspector = own }, pair.Stuck, neededHorizon));
    }

    /// <summary>Returns the base case and the tightest case of each limit. Of equal cases, the last counts.</summary>
    private static HashSet<CaseId> FindTightest(List<RequiredCase> cases)
    {
        HashSet<CaseId> tightest = [CaseId.Base];
        foreach (var statedOrSearched in cases.GroupBy(required => required.Tactic is null))
        {
            for (var limit = 0; limit < cases[0].Limits.Length; limit++)
            {
                tightest.Add(statedOrSearched.Reverse().OrderBy(c => c.Limits[limit].Margin).First().Id);
            }
        }

        return tightest;
    }

    private static HorizonTrial CreateTrial(CellInspector inspector, RequiredCase required, bool isTightest)
    {
        var continuation = inspector.GetContinuation(required);
        var hasRandomRule = inspector.Campaign.Instances.Any(instance => instance.Kind.Program?.Draws > 0);
        var paths = continuation.HasUnfinishedStress || hasRandomRule ? inspector.Campaign.Paths : FinishedPaths;
        return new HorizonTrial(inspector, required, continuation, isTightest ? paths : CellInspector.ScreeningPaths);
    }

    /// <summary>Lengthens the wait while a loss keeps growing, as when keepers work through a backlog.</summary>
    /// <remarks>The length of a backlog depends on its size, so no kind can declare it.</remarks>
    private static HorizonTrial WaitForBacklog(HorizonTrial trial)
    {
        var probe = trial with { Paths = Math.Min(trial.Paths, FinishedPaths) };
        List<LaterChange>? shorter = null;
        for (var extension = 0; probe.Measure() is { } changes; extension++)
        {
            bool Grows(int limit) => changes[limit].UsedHeadroom - (shorter?[limit].UsedHeadroom ?? 0)
                > BacklogShare * changes[limit].Headroom;
            if (!probe.SettlingLimits.Any(Grows))
            {
                break;
            }

            trial = trial with { Continuation = probe.Continuation };
            if (extension == MaxExtensions || changes.Exists(change => change.After.Margin < 0))
            {
                break;
            }

            shorter = changes;
            probe = probe.MultiplyWait(WaitGrowth);
        }

        return trial;
    }

    /// <summary>Returns the shorter waits that show more of the stress than a trial does.</summary>
    /// <remarks>
    /// In a long wait, random thefts empty the control too. Subtracting them then cancels the loss from the stress.
    /// </remarks>
    private static IEnumerable<HorizonTrial> FindUnmaskedWaits(HorizonTrial trial)
    {
        var probe = trial with { Paths = Math.Min(trial.Paths, FinishedPaths) };
        if (!trial.Continuation.HasUnfinishedStress || probe.Measure() is not { } atEnd)
        {
            yield break;
        }

        var changes = atEnd;
        while (changes is not null && probe.MayLoseToChance(changes) && probe.WaitedTicks >= WaitGrowth)
        {
            probe = probe.MultiplyWait(1.0 / WaitGrowth);
            changes = probe.Measure();
            if (changes is null || changes.Zip(atEnd).Any(pair => pair.First.Exceeds(pair.Second)))
            {
                yield return probe;
            }
        }
    }

    /// <summary>Returns a trial for each tactic that an attack could use in a stated case, given more time.</summary>
    private static IEnumerable<HorizonTrial> CreateSlowTrials(CellInspector inspector, RequiredCase required)
    {
        var campaign = inspector.Campaign;
        var attacks = campaign.Instances.Index().Where(pair => pair.Item.Kind.IsAttack && required.Tactic is null);
        var spaces = attacks.Select(attack => new TacticSpace(campaign, required.Request.Settings, attack.Index));
        foreach (var tactic in spaces.SelectMany(space => space.SlowTactics))
        {
            var slow = required with { Request = required.Request with { Overrides = tactic } };
            var continuation = Continuation.Create(campaign, slow.Request);
            yield return new HorizonTrial(inspector, slow, continuation, CellInspector.ScreeningPaths);
        }
    }

    /// <summary>
    /// Returns true if the paths of a trial breach a limit only after the horizon, or end in an error.
    /// </summary>
    private static bool ShowsBreach(HorizonTrial trial) => trial.Measure() is not { } changes
        || changes.Exists(change => change is { UsedHeadroom: > 0, After.Margin: < -1e-6 });

    /// <summary>Returns about the shortest wait that shows what a trial shows.</summary>
    private static HorizonTrial FindFirstBreach(HorizonTrial breaching)
    {
        const double Precision = 1.05;
        var safeTicks = 1.0;
        while (breaching.WaitedTicks > Math.Max(Precision * safeTicks, safeTicks + 1))
        {
            var middle = breaching.WaitFor(Math.Ceiling(Math.Sqrt(safeTicks * breaching.WaitedTicks)));
            if (ShowsBreach(middle))
            {
                breaching = middle;
            }
            else
            {
                safeTicks = middle.WaitedTicks;
            }
        }

        return breaching;
    }

    /// <summary>Follows the rules of a case. Returns the first later breach or error, or null.</summary>
    /// <remarks>No declaration says when a rule's losses occur, so their time has to be searched.</remarks>
    private CaseCheck? FollowRules(HorizonTrial trial)
    {
        var campaign = trial.Inspector.Campaign;
        var longest = trial with
        {
            Paths = RulePaths,
            Continuation = trial.Case.Tactic is null
                ? Continuation.CreateLongest(campaign, trial.Case.Request)
                : trial.Continuation,
        };

        // A rarer breach needs all paths, which can afford only the usual wait.
        longest = ShowsBreach(longest) ? longest : trial;
        if (!ShowsBreach(longest))
        {
            return null;
        }

        // A few paths can breach by chance, and sooner than the others.
        var full = FindFirstBreach(longest) with { Paths = trial.Case.Request.Paths };
        var result = Judge(full, full.RoundedHorizon);
        while (result.Outcome == CaseOutcome.Holds && full.WaitedTicks < longest.WaitedTicks)
        {
            full = full.WaitFor(Math.Min(WaitGrowth * full.WaitedTicks, longest.WaitedTicks));
            result = Judge(full, full.RoundedHorizon);
        }

        return result.Outcome == CaseOutcome.Holds ? null : result;
    }

    private CaseCheck Examine(HorizonTrial trial, HorizonTrial? stuck, double neededHorizon)
    {
        var hasRules = trial.Inspector.Campaign.Instances.Any(instance => instance.Kind.Program is not null);
        if (hasRules && FollowRules(trial) is { } drained)
        {
            return drained;
        }

        trial = WaitForBacklog(trial);
        var atEnd = Judge(trial, neededHorizon);
        if (atEnd.Outcome != CaseOutcome.Holds)
        {
            return atEnd;
        }

        HorizonTrial[] moving = stuck is null ? [] : [stuck with { Inspector = trial.Inspector }];
        var others = FindUnmaskedWaits(trial).Concat(CreateSlowTrials(trial.Inspector, trial.Case)).Concat(moving);
        foreach (var result in others.Select(other => Judge(other, neededHorizon)))
        {
            if (result.Outcome != CaseOutcome.Holds)
            {
                return result;
            }

            atEnd = atEnd with { LaterValues = [.. atEnd.LaterValues, .. result.LaterValues] };
        }

        return RuleTerms.FindUnpriced(trial.Inspector.Campaign, trial.Case.Request.Settings) is { } unpriced
            ? trial.Case.Withhold(Check, CaseOutcome.NotTested, unpriced)
            : atEnd;
    }

    private CaseCheck Judge(HorizonTrial trial, double neededHorizon)
    {
        var required = trial.Case;
        var changes = trial.Measure();
        if (changes is not null && changes.Any(change => change.IsNoticeable || change.Breaches))
        {
            trial = trial with { Paths = required.Request.Paths };
            changes = trial.Measure();
        }

        if (changes is null)
        {
            var fault = new Finding(FindingCode.LaterError, FindingSeverity.Error) { Subject = trial.FindError() };
            return required.Withhold(Check, CaseOutcome.NotTested, fault.With("horizon", trial.Continuation.Horizon));
        }

        if (changes.Find(change => change.Breaches) is { } breach && !trial.IsRefusedByAttacker())
        {
            var reason = new Finding(FindingCode.HorizonTooShort, FindingSeverity.Error) { Subject = breach.After.Text }
                .With("horizon", Math.Max(neededHorizon, trial.Continuation.Horizon))
                .With("value", breach.Value).With("stuckUntil", trial.Continuation.Moves?.End);
            return required.Withhold(Check, CaseOutcome.NotTested, reason);
        }

        var later = changes.Exists(change => change.Breaches) ? [] : trial.FindLaterValues(changes);
        var accruing = Enumerable.Range(0, changes.Count).Where(limit => changes[limit].Accrues);
        return required.Hold(Check) with { AccruingLimits = [.. accruing], LaterValues = [.. later] };
    }
}
