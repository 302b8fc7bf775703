using System.Security.Cryptography;
using ScenarioGrid.Analysis.Deciding;
using ScenarioGrid.Analysis.Forecasting;
using ScenarioGrid.Analysis.StressMaps;
using ScenarioGrid.Bench.Scaling;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Models;
using ScenarioGrid.Runs;

namespace ScenarioGrid.Bench.Commands;

/// <summary>
/// The <c>critical-path</c> command, which records a campaign on one thread and bounds its speed-up on a cluster.
/// </summary>
public static class CriticalPath
{
    /// <summary>Records a campaign once for each number of workers, because the division depends on it.</summary>
    public static int Run(string file, int[] workerCounts)
    {
        var campaign = CampaignLoader.Load(file, BuiltInComponents.Catalog);

        // The forecast also lets the JIT compiler optimise the campaign's code.
        var forecast = RunForecast.Measure(campaign);

        // The coordinator's code is compiled during the first recording, which must not favour the speed-up.
        var recordings = workerCounts.Distinct().OrderDescending().ToDictionary(n => n, n => Record(campaign, n));
        var onOneWorker = recordings.GetValueOrDefault(1).Batches?.Sum(batch => batch.Seconds);
        foreach (var (workers, (batches, hash)) in recordings)
        {
            var seconds = batches.Sum(batch => batch.Seconds);
            var speedUp = onOneWorker is null ? "" : $", speed-up {onOneWorker / seconds:0.0}";
            var planned = forecast.GetSeconds(workers) - forecast.FixedSeconds;
            Console.WriteLine($"{campaign.Name} on {workers} workers: at least {seconds:0.00} s{speedUp}; "
                + $"CPU {batches.Sum(batch => batch.CpuSeconds):0.00} s; plan {planned:0.00} s; evidence {hash}");
            PrintSteps(batches, seconds);
        }

        return 0;
    }

    /// <summary>Returns the batches of a run, and the start of the hash of its evidence and its map.</summary>
    private static (IReadOnlyList<RecordedBatch> Batches, string Hash) Record(Campaign campaign, int workers)
    {
        var recorder = new BatchRecorder(campaign, workers);
        var decision = SweepDecision.Create(campaign, recorder.RunSweep());
        var evidence = decision.GatherEvidence(recorder, forReport: true, CancellationToken.None);
        var state = decision.GetState(evidence);
        var map = StressMapper.IsDefaultFor(campaign) ? StressMapper.Compute(state, recorder) : null;
        var batches = recorder.Finish();
        var hash = SHA256.HashData([.. DecisionFormat.Write(evidence, ""), .. StoredMap.Write(map, "")]);
        return (batches, Convert.ToHexStringLower(hash)[..12]);
    }

    private static void PrintSteps(IReadOnlyList<RecordedBatch> batches, double total)
    {
        Console.WriteLine($"{"step",-32} batches  tasks  CPU (s)  least time (s)  share");
        foreach (var step in batches.GroupBy(batch => batch.Step))
        {
            var tasks = step.Sum(batch => batch.Tasks);
            var work = step.Sum(batch => batch.CpuSeconds);
            var seconds = step.Sum(batch => batch.Seconds);
            Console.WriteLine(
                $"{step.Key,-32} {step.Count(),7} {tasks,6} {work,8:0.00} {seconds,15:0.00} {seconds / total,6:P0}");
        }
    }
}
