using ScenarioGrid.Analysis.Checks;
using ScenarioGrid.Analysis.Gating;
using ScenarioGrid.Engine.Cases;

namespace ScenarioGrid.Analysis.PassChecks;

/// <summary>The check that no limit holds only because the scenario ends before its losses.</summary>
/// <remarks>
/// Some paths of every case are simulated with and without a <see cref="Continuation"/>. If the later losses use a
/// noticeable share of a limit's headroom, all paths of the case decide whether the limit still holds.
/// </remarks>
internal sealed class HorizonCheck : IPassCheck
{
    /// <summary>The paths of the tightest cases if their stresses have ended (assumed).</summary>
    private const int FinishedPaths = 2 * CellInspector.ScreeningPaths;

    /// <inheritdoc/>
    public PassCheck Check => PassCheck.Horizon;

    /// <inheritdoc/>
    public IEnumerable<CaseCheck> Run(CellInspector inspector, List<RequiredCase> cases)
    {
        var tightest = FindTightest(cases);
        var trials = cases.ConvertAll(required => CreateTrial(inspector, required, tightest.Contains(required.Id)));
        inspector.Run(trials.SelectMany(trial => trial.Requests));
        inspector.Run(trials.SelectMany(trial => trial.GetControlRequests()));

        var neededHorizon = trials.Max(trial => trial.Continuation.Horizon);
        return trials.Select(trial => Examine(trial, neededHorizon));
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
        var continuation = Continuation.Create(inspector.Campaign, required.Request);
        var paths = continuation.HasUnfinishedStress ? inspector.Campaign.InitialPaths : FinishedPaths;
        return new HorizonTrial(inspector, required, continuation, isTightest ? paths : CellInspector.ScreeningPaths);
    }

    private CaseCheck Examine(HorizonTrial trial, double neededHorizon)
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
            return CellInspector.ReportError(required, Check);
        }

        if (changes.Find(change => change.Breaches) is { } breach && !trial.IsRefusedByAttacker())
        {
            var reason = new Finding(FindingCode.HorizonTooShort, FindingSeverity.Error) { Subject = breach.After.Text }
                .With("horizon", neededHorizon)
                .With("value", breach.Value);
            return required.Withhold(Check, CaseOutcome.NotTested, reason);
        }

        var accruing = Enumerable.Range(0, changes.Count).Where(limit => changes[limit].Accrues);
        return required.Hold(Check) with { AccruingLimits = [.. accruing] };
    }
}
