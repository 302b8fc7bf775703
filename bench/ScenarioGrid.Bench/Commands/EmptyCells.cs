using System.Diagnostics;
using System.Globalization;
using ScenarioGrid.Client;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Grains.Hosting;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Kernel.Units;

namespace ScenarioGrid.Bench.Commands;

/// <summary>A component that only copies its parameter to its output.</summary>
[Component("empty", Family.Portfolios)]
public sealed class EmptyComponent(EmptyComponent.Parameters p) : Component
{
    public sealed record Parameters
    {
        /// <summary>Passed through to the output.</summary>
        [Bounds(0, 1e9)]
        public Quantity<Number> Level { get; init; } = new(1);
    }

    public Lane<Number> Value { get; } = Lane.Output<Number>(0, Aggregation.Final);

    public override void Step(in Tick tick) => Value.Span.Fill(p.Level);
}

/// <summary>The <c>cells</c> command, which measures the grains' throughput on cells with almost no work.</summary>
public static class EmptyCells
{
    public static int Run(string[] args) => Task.Run(async () =>
    {
        var count = ReferenceRun.GetIntOption(args, "--count", 200_000);
        var workers = ReferenceRun.GetIntOption(args, "--workers", Environment.ProcessorCount);
        var text = $$"""
            version: 1
            campaign: empty
            seed: 1
            paths: 8
            scenario:
              horizon: 1s
              tick: 1s
              instances:
                nothing: {kind: empty}
            sweep:
              nothing.level: {from: 1, to: 2, steps: {{count}}}
            objectives:
              any: minimise nothing.value.mean
            """;
        await using var grid = await EmbeddedGrid.StartAsync(ReferenceCampaign.Catalog, workers);
        var client = new CampaignClient(grid.Service, Caller.Local);
        var clock = Stopwatch.StartNew();
        var cpu = Process.GetCurrentProcess().TotalProcessorTime;
        var campaign = (await client.SubmitAsync(new CampaignSubmission(text, 8))).Campaign;
        var done = 0;
        using var sink = new StreamingSink([], results => done += results.Count);
        await client.FollowAsync(campaign, sink, null, CancellationToken.None);
        var used = (Process.GetCurrentProcess().TotalProcessorTime - cpu).TotalSeconds;
        var wall = clock.Elapsed.TotalSeconds;
        Console.WriteLine(string.Create(CultureInfo.InvariantCulture,
            $"cells={done} workers={workers} wall={wall:0.00} s cpu={used:0.00} s cells/s={done / wall:0} "
            + $"peak={Process.GetCurrentProcess().PeakWorkingSet64 / 1048576} MiB"));
        return done == count ? 0 : 1;
    }).GetAwaiter().GetResult();
}
