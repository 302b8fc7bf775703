using System.Runtime.InteropServices;
using System.Security.Cryptography;
using ScenarioGrid.Analysis.Assumptions;
using ScenarioGrid.Analysis.Deciding;
using ScenarioGrid.Bench.Scaling;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Cases;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Runs;

namespace ScenarioGrid.Bench.Commands;

/// <summary>The commands that measure the CPU time of a campaign's checks on one thread.</summary>
public static class CheckCosts
{
    /// <summary>The <c>checks</c> command, which runs a whole campaign and prints the work of each step.</summary>
    public static int Run(Campaign campaign)
    {
        var meter = new WorkMeter();
        meter.Begin(WorkMeter.Sweep);
        var plan = new ScenarioPlan(campaign);
        var cells = Enumerable.Range(0, checked((int)plan.Cells.Count)).Select(cell => (long)cell);
        var sweep = new CellRunner(plan, ScenarioFactory.CreateInstances(plan), cells);
        var decision = SweepDecision.Create(campaign, sweep.RunToEnd());
        meter.Add(sweep.PathTicks);

        var runner = new LocalCaseRunner(campaign, new ParallelOptions { MaxDegreeOfParallelism = 1 })
        {
            CountPathTicks = meter.Add,
        };
        var evidence = decision.GatherEvidence(new MeteredRunner(runner, meter), forReport: true, default);
        var status = decision.Assess(evidence, isFinished: true, disputedCells: 0).Status;
        var steps = meter.End();
        foreach (var step in steps)
        {
            Console.WriteLine($"{step.Name,-32} {step.PathTicks,10} path-ticks {step.CpuSeconds,8:0.00} s");
        }

        var hash = Abbreviate(DecisionFormat.Write(evidence, ""));
        Console.WriteLine($"{status} after {steps.Sum(step => step.CpuSeconds):0.00} s; evidence {hash}");
        return 0;
    }

    /// <summary>The <c>draws</c> command, which times continued draws of the assumed inputs in cell 0.</summary>
    /// <remarks>The first draw includes the work of the JIT compiler.</remarks>
    public static int RunDraws(Campaign campaign, int count)
    {
        var plan = new ScenarioPlan(campaign);
        var stated = new CaseRequest(plan.Cells.Settings(0), campaign.Paths) { MeasuresPeaks = true };
        var continued = stated with { Continuation = Continuation.Create(campaign, stated) };
        foreach (var request in JointDraws.CreateSmallestSample(new VariedCase(plan, null, continued)).Take(count))
        {
            var clock = new ThreadClock();
            var draw = CaseSimulator.CreatePlan(campaign, request);
            var runner = new CellRunner(draw, ScenarioFactory.CreateInstances(draw), [0]);
            runner.Advance(pathTicks: 1);
            var setUp = clock.Lap();
            var result = runner.RunToEnd()[0];
            var ticks = clock.Lap();

            var nanoseconds = 1e9 * ticks / runner.PathTicks / campaign.Instances.Count;
            double[] values = [.. result.PathValues.SelectMany(row => row)];
            var outcome = result.Error ?? Abbreviate(MemoryMarshal.AsBytes(values.AsSpan()));
            Console.WriteLine($"set-up {setUp:0.00} s; {draw.Campaign.Ticks} ticks in {ticks:0.00} s, "
                + $"{nanoseconds:0} ns per instance, path and tick; values {outcome}");
        }

        return 0;
    }

    private static string Abbreviate(ReadOnlySpan<byte> bytes) =>
        Convert.ToHexStringLower(SHA256.HashData(bytes))[..12];

    private sealed class MeteredRunner(ICaseRunner inner, WorkMeter meter) : ICaseRunner
    {
        public IReadOnlyList<CellResult> Run(IReadOnlyList<CaseRequest> requests) => inner.Run(requests);

        public void BeginStep(string name) => meter.Begin(name);
    }
}
