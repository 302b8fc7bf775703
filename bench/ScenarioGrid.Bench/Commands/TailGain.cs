using ScenarioGrid.Analysis.Evidence;
using ScenarioGrid.Analysis.Refinement;
using ScenarioGrid.Bench.Scaling;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Cases;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Engine.Reuse;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Models;

namespace ScenarioGrid.Bench.Commands;

/// <summary>
/// The <c>tail</c> command, which compares stratified and ordinary estimates of an expected shortfall over many seeds.
/// </summary>
public sealed class TailGain(Campaign campaign)
{
    /// <summary>Measures the first objective that is an expected shortfall, in the base case of one cell.</summary>
    public static int Run(string file, int cell, int seeds)
    {
        var campaign = CampaignLoader.Load(file, BuiltInComponents.Catalog);
        campaign = campaign with { StressCases = campaign.StressCases with { All = [] }, IsExhaustive = true };
        var objective = campaign.Objectives.ToList()
            .FindIndex(o => o.Estimator is { LimitTest: LimitTest.UnobservedLoss, TailShare: < 1 });

        // Seed 0 only warms up the process.
        var trials = Enumerable.Range(0, seeds + 1)
            .Select(seed => new TailGain(campaign with { Seed = (ulong)seed }).Measure(cell, objective))
            .ToList()[1..];
        var plain = new Sample([.. trials.Select(trial => trial.Plain.Value)]);
        var stratified = new Sample([.. trials.Select(trial => trial.Stratified.Value)]);
        var variance = stratified.Variance / plain.Variance;
        var cost = trials.Sum(trial => trial.TotalSeconds) / trials.Sum(trial => trial.PlainSeconds);
        var printed = trials.Select(trial => trial.Stratified).Where(estimate => estimate.HasInterval).ToList();
        var misses = printed.Count(estimate => stratified.Mean < estimate.Low || stratified.Mean > estimate.High);
        Console.WriteLine(FormattableString.Invariant($"""
            mean {plain.Mean:G4} ordinary, {stratified.Mean:G4} stratified
            variance {variance:0.000}, CPU time {cost:0.00}, product {variance * cost:0.000}
            {printed.Count} of {seeds} seeds have an interval, and {misses} of those miss the stratified mean
            """));
        return 0;
    }

    private Trial Measure(long cell, int objective)
    {
        var clock = new ThreadClock();
        var store = SimulationStore.CreateInMemory();
        var plan = new ScenarioPlan(campaign);
        var results = new CellRunner(plan, ScenarioFactory.CreateInstances(plan), [cell]) { Store = store }.RunToEnd();
        var plainSeconds = clock.Lap();

        var swept = new DecisionState(campaign, results, DecisionEvidence.None);
        var runner = new LocalCaseRunner(campaign, new() { MaxDegreeOfParallelism = 1 }) { Store = store };
        var evidence = new TailEstimateStep().Advance(swept, runner);
        var revised = swept.With(evidence ?? DecisionEvidence.None);
        return new Trial(
            swept.Frontier.Cells[0].Objectives[objective], revised.Frontier.Cells[0].Objectives[objective],
            plainSeconds, plainSeconds + clock.Lap());
    }

    private sealed record Trial(Estimate Plain, Estimate Stratified, double PlainSeconds, double TotalSeconds);
}
