using ScenarioGrid.Analysis.Deciding;
using ScenarioGrid.Analysis.Forecasting;
using ScenarioGrid.Bench.Scaling;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Models;

namespace ScenarioGrid.Bench.Commands;

/// <summary>
/// The <c>critical-path</c> command, which records campaigns on one thread and bounds their speed-up on a cluster.
/// </summary>
public static class CriticalPath
{
    private const int ProfiledWorkers = 64;

    private static readonly int[] WorkerCounts = [1, 4, 16, 64, 256, 1024];

    public static int Run(string[] files)
    {
        foreach (var file in files)
        {
            var campaign = CampaignLoader.Load(file, BuiltInComponents.Catalog);

            // The forecast also lets the JIT compiler optimise the campaign's code.
            var forecast = RunForecast.Measure(campaign);
            var recorder = new BatchRecorder(campaign);
            var decision = SweepDecision.Create(campaign, recorder.RunSweep());
            decision.GatherEvidence(recorder, forReport: true, CancellationToken.None);
            var batches = recorder.Finish();
            Console.WriteLine(campaign.Name);
            PrintBounds(batches, forecast);
            PrintSteps(batches);
        }

        return 0;
    }

    private static void PrintBounds(IReadOnlyList<RecordedBatch> batches, RunForecast forecast)
    {
        var work = batches.Sum(batch => batch.GetSeconds(1));
        Console.WriteLine("workers  least time (s)  speed-up  without splitting  plan (s)");
        foreach (var workers in WorkerCounts)
        {
            var split = batches.Sum(batch => batch.GetSeconds(workers));
            var whole = batches.Sum(batch => batch.GetSeconds(workers, splitsTasks: false));
            var planned = forecast.GetSeconds(workers) - forecast.FixedSeconds;
            Console.WriteLine(
                $"{workers,7} {split,15:0.00} {work / split,9:0.0} {work / whole,18:0.0} {planned,9:0.00}");
        }
    }

    private static void PrintSteps(IReadOnlyList<RecordedBatch> batches)
    {
        var total = batches.Sum(batch => batch.GetSeconds(ProfiledWorkers));
        Console.WriteLine($"{"step",-32} batches  tasks  CPU (s)  on {ProfiledWorkers} workers (s)  share");
        foreach (var step in batches.GroupBy(batch => batch.Step))
        {
            var tasks = step.Sum(batch => batch.Tasks.Count);
            var work = step.Sum(batch => batch.GetSeconds(1));
            var seconds = step.Sum(batch => batch.GetSeconds(ProfiledWorkers));
            Console.WriteLine(
                $"{step.Key,-32} {step.Count(),7} {tasks,6} {work,8:0.00} {seconds,18:0.00} {seconds / total,6:P0}");
        }
    }
}
