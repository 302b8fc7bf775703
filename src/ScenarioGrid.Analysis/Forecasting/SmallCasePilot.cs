using ScenarioGrid.Analysis.Assumptions;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Cases;
using ScenarioGrid.Engine.Simulation;

namespace ScenarioGrid.Analysis.Forecasting;

/// <summary>A timed run of a few draws of the assumed inputs, with and without a continuation.</summary>
/// <remarks>Most work of the checks consists of such cases, whose set-up and narrow blocks a sweep does not show.
/// </remarks>
internal static class SmallCasePilot
{
    /// <summary>The draws of each kind. The fastest counts, because the first ones compile code.</summary>
    private const int MaxDraws = 3;

    /// <summary>The CPU seconds after which the rest of a draw is extrapolated, and no further one starts.</summary>
    private const double MaxSeconds = 2;

    private static double CpuSeconds => Environment.CpuUsage.TotalTime.TotalSeconds;

    /// <summary>Returns the costs, and whether a stress outlasts the horizon.</summary>
    /// <param name="campaign">The campaign.</param>
    /// <param name="cell">A cell that was simulated without an error.</param>
    /// <param name="pathSeconds">The time of one path of the sweep.</param>
    public static (TaskCosts Costs, bool HasUnfinishedStress) Run(Campaign campaign, long cell, double pathSeconds)
    {
        var plan = new ScenarioPlan(campaign);
        var stated = new CaseRequest(plan.Cells.Settings(cell), campaign.Paths);
        var continuation = Continuation.Create(campaign, stated);
        double TimeDraws(CaseRequest request) =>
            TimeFastest(campaign, JointDraws.CreateSmallestSample(new VariedCase(plan, name: null, request)));

        var seconds = Math.Max(TimeDraws(stated), TaskCosts.SmallCasePaths * pathSeconds);
        var continued = TimeDraws(stated with { Continuation = continuation });
        var factor = seconds > 0 ? Math.Max(1, continued / seconds) : 1;
        return (new TaskCosts(pathSeconds, seconds, factor), continuation.HasUnfinishedStress);
    }

    /// <summary>Returns the least time of the first requests, or 0 if they all end in an error.</summary>
    private static double TimeFastest(Campaign campaign, IEnumerable<CaseRequest> requests)
    {
        var start = CpuSeconds;
        var affordable = requests.Take(MaxDraws).TakeWhile(_ => CpuSeconds - start < MaxSeconds);
        return affordable.Min(request => Time(campaign, request)) ?? 0;
    }

    private static double? Time(Campaign campaign, CaseRequest request)
    {
        var start = CpuSeconds;
        var plan = CaseSimulator.CreatePlan(campaign, request);
        var runner = new CellRunner(plan, ScenarioFactory.CreateInstances(plan), [0]);
        runner.Advance(pathTicks: 1);
        var started = CpuSeconds;
        while (!runner.IsDone && CpuSeconds - started < MaxSeconds)
        {
            runner.Advance(TaskCosts.SmallCasePaths * TaskCosts.SmallCasePaths);
        }

        if (runner.TakeResults() is [{ Error: not null }])
        {
            return null;
        }

        var share = runner.IsDone ? 1 : (double)runner.PathTicks / request.Paths / plan.Campaign.Ticks;
        return started - start + (CpuSeconds - started) / share;
    }
}
