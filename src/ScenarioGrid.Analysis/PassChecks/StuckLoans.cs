using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Cases;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Kernel.Components;

namespace ScenarioGrid.Analysis.PassChecks;

/// <summary>The search for lenders that cannot liquidate after the horizon. Calm markets would hide their losses.
/// </summary>
/// <remarks>
/// Liquidations are stuck while the lender, its oracle or its venue is stopped, or the oracle is further above the
/// market than the bonus. The lender's markets keep moving until that ends or governance has responded.
/// </remarks>
/// <param name="trial">The usual trial of a case.</param>
/// <param name="wired">The campaign as the case wires it.</param>
internal sealed class StuckLoans(HorizonTrial trial, Campaign wired)
{
    /// <summary>The time in which governance ends a blockage (assumed).</summary>
    private const double ResponseSeconds = 7 * TimeSpan.SecondsPerDay;

    /// <summary>The paths whose median shows the end of a blockage (assumed).</summary>
    private const int Paths = 8;

    /// <summary>The request that shows when the lenders are stuck, or nothing if no limit depends on that.</summary>
    public CaseRequest[] Requests => trial.Case.Tactic is null && Lenders.Count > 0 && wired.Shocks.Count + Attacks > 0
        ? [CreditReport.CreateRequest(trial.Case.Request with { Continuation = trial.Continuation }, Paths)]
        : [];

    private int Attacks => wired.Instances.Count(spec => spec.Kind.IsAttack);

    private List<int> Lenders => field ??= [.. CreditReport.FindOwners(wired)
        .Where(owner => wired.Instances[owner].Kind.Family == Family.Lending && FindLimits(owner).Any())];

    /// <summary>The limits on credit losses, by the name of each instance on which those losses depend.</summary>
    private ILookup<string, int> LimitsBySource => field ??= (
        from limit in wired.Limits.Index()
        from source in StressReach.FindSources(wired.Instances, FindCreditors(limit.Item))
        select (source.Name, limit.Index)).ToLookup(pair => pair.Name, pair => pair.Index);

    /// <summary>Returns the trial in which the markets of the stuck lenders keep moving, or null.</summary>
    public HorizonTrial? CreateTrial()
    {
        var horizon = wired.Grid.Horizon;
        var reports = trial.Inspector.Run(Requests).SelectMany(result => CreditReport.Read(wired, result));
        var stuck = reports
            .Where(report => Lenders.Contains(report.Instance))
            .Select(report => (report.Instance, End: Math.Max(FindMedianEnd(report), FindEndOfFrozenPrices(report))))
            .Where(lender => lender.End > Math.Max(horizon, trial.Continuation.EndOfConditions)).ToList();
        if (stuck.Count == 0)
        {
            return null;
        }

        var moves = new LaterMoves(
            [.. stuck.SelectMany(lender => FindSources(lender.Instance)).Select(spec => spec.Name).Distinct()],
            stuck.Max(lender => lender.End));
        var moving = trial with
        {
            Continuation = trial.Continuation with { Moves = moves },
            JudgedLimits = [.. stuck.SelectMany(lender => FindLimits(lender.Instance))],
        };
        var end = Math.Ceiling(moves.End / TimeSpan.SecondsPerHour) * TimeSpan.SecondsPerHour;
        return moving.WaitFor(Math.Max(trial.WaitedTicks, Math.Ceiling((end - horizon) / wired.Grid.BaseTick)));
    }

    private double FindMedianEnd(CreditReport report)
    {
        // A blockage that outlasts the continuation has no known end.
        bool IsOngoing(double until) => until > trial.Continuation.Horizon - wired.Grid.BaseTick / 2;
        var ends = report[CreditFact.StuckFrom].Zip(report[CreditFact.StuckUntil], (from, until) =>
            IsOngoing(until) ? from + ResponseSeconds : Math.Min(until, from + ResponseSeconds));
        return ends.Order().ElementAt((report[CreditFact.StuckFrom].Length - 1) / 2);
    }

    /// <remarks>A lender accepts a paused oracle's last price, so that no price move makes a loan liquidatable.
    /// </remarks>
    private double FindEndOfFrozenPrices(CreditReport report)
    {
        var plan = new ScenarioPlan(trial.Inspector.Campaign).InCase(report.Case);
        var oracles = FindSources(report.Instance).Where(spec => spec.Kind.Family == Family.Oracles);
        var outages = new StressedState(plan, trial.Case.Request.Settings).Outages
            .Where(outage => oracles.Any(oracle => oracle.Name == outage.Instance));
        return outages.Select(outage => Math.Min(outage.End, outage.Onset + ResponseSeconds)).DefaultIfEmpty().Max();
    }

    /// <summary>Returns the limits on the credit losses of a lender, or of an instance that depends on it.</summary>
    private IEnumerable<int> FindLimits(int lender) => LimitsBySource[wired.Instances[lender].Name];

    /// <summary>Returns the instances whose credit losses a limit includes.</summary>
    private IEnumerable<int> FindCreditors(LimitSpec limit) => wired.GetTerms(limit)
        .Select(term => wired.Measures[term]).Where(term => term.Port is { IsCreditLoss: true, HasExposure: true })
        .Select(term => term.Instance);

    /// <summary>Returns an instance and all those that it uses, however indirectly.</summary>
    private List<InstanceSpec> FindSources(int owner) => StressReach.FindSources(wired.Instances, owner);
}
