using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Kernel.Components;

namespace ScenarioGrid.Grains.Execution;

/// <summary>The JIT warm-up, which computes a small built-in campaign while a new silo is idle.</summary>
/// <remarks>
/// With tiered compilation, .NET runs unoptimised and instrumented code before it optimises a method. The first cell of
/// a process took nearly twice as long as later cells. The warm-up stops if real work arrives,
/// because that work warms up the code too.
/// </remarks>
/// <param name="catalog">The available component kinds.</param>
/// <param name="time">The clock.</param>
public sealed class WarmUp(ComponentCatalog catalog, TimeProvider time)
{
    private const int Cells = 3;

    /// <summary>Size of one warm-up step. It is small so that real work does not wait long for a thread.</summary>
    private const long PathTicks = 64 * 16;

    /// <summary>
    /// Maximum duration of the warm-up. The silo is not ready until it ends, and a slow machine must not be mistaken
    /// for a broken one.
    /// </summary>
    private static readonly TimeSpan MaxDuration = TimeSpan.FromSeconds(5);

    /// <summary>True once the warm-up has ended or real work has arrived.</summary>
    public bool IsDone { get; private set; }

    /// <summary>Runs the warm-up until it is complete, real work arrives or 5 seconds have passed.</summary>
    /// <param name="run">Runs an action on a compute thread.</param>
    /// <param name="hasWork">Returns true if real work has arrived.</param>
    public async Task RunAsync(Func<Action, Task> run, Func<bool> hasWork)
    {
        var started = time.GetTimestamp();
        using var text = new StreamReader(typeof(WarmUp).Assembly.GetManifestResourceStream("warmup.yaml")!);
        if (CampaignFile.Read(await text.ReadToEndAsync(), catalog, new DiagnosticBag()) is { } campaign)
        {
            var plan = new ScenarioPlan(campaign);
            var runner = new CellRunner(plan, ScenarioFactory.CreateInstances(plan), new long[Cells]);
            try
            {
                while (!runner.IsDone && !hasWork() && time.GetElapsedTime(started) < MaxDuration)
                {
                    await run(() => runner.Advance(PathTicks));
                }
            }
            catch (TimeoutException)
            {
                // The machine was suspended or stalled. The silo still works without the warm-up.
            }
        }

        IsDone = true;
    }
}
