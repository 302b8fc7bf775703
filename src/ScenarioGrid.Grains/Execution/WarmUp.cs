using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Kernel.Components;

namespace ScenarioGrid.Grains.Execution;

/// <summary>Computes a small built-in campaign while a new silo has nothing to do.</summary>
/// <remarks>
/// .NET first runs code that is compiled quickly and badly, and then measured, before it compiles it well: the first
/// cell of a process took nearly twice the time of the next ones (bench/README.md). A silo that is given work
/// meanwhile goes on with that, which warms it as well.
/// </remarks>
/// <param name="catalog">The kinds that instances may have.</param>
/// <param name="time">Time.</param>
public sealed class WarmUp(ComponentCatalog catalog, TimeProvider time)
{
    private const int Cells = 3;

    /// <summary>Small, so that real work does not wait long for its thread.</summary>
    private const long PathTicks = 64 * 16;

    /// <summary>A silo is not ready meanwhile, and one on a slow machine must not be taken for broken.</summary>
    private static readonly TimeSpan Longest = TimeSpan.FromSeconds(5);

    /// <summary>True when the silo is warm, or has begun with real work.</summary>
    public bool IsDone { get; private set; }

    /// <summary>Computes until all is warm, or real work has come; 5 s at most.</summary>
    /// <param name="run">Runs an action on a compute thread.</param>
    /// <param name="hasWork">True when real work has come.</param>
    public async Task Run(Func<Action, Task> run, Func<bool> hasWork)
    {
        var begun = time.GetTimestamp();
        using var text = new StreamReader(typeof(WarmUp).Assembly.GetManifestResourceStream("warmup.yaml")!);
        if (CampaignFile.Read(await text.ReadToEndAsync(), catalog, new Problems()) is { } campaign)
        {
            var plan = new ScenarioPlan(campaign);
            var runner = new CellRunner(plan, ScenarioFactory.Instances(plan), new long[Cells]);
            try
            {
                while (!runner.IsDone && !hasWork() && time.GetElapsedTime(begun) < Longest)
                {
                    await run(() => runner.Advance(PathTicks));
                }
            }
            catch (TimeoutException)
            {
                // The machine stood still meanwhile: a silo works cold as well.
            }
        }

        IsDone = true;
    }
}
