using System.Runtime.CompilerServices;

namespace ScenarioGrid.Kernel.Components;

/// <summary>
/// A component that advances in two phases, so that others see its prices of the same instant before it acts on their
/// response. Venues, routes, routers and hedgers are examples.
/// </summary>
/// <remarks>
/// <para>
/// A venue, route or router quotes after the markets and chains have stepped and before the oracles and protocols do.
/// Venues quote first, then routes, then routers. Each executes the tick's orders when its own stage steps.
/// </para>
/// <para>
/// A component in the protocols' stage quotes after the oracles and before the other protocols step, and steps after
/// them. If one such component reads another, the source quotes first and steps last.
/// </para>
/// <para>
/// Inputs and stress inputs are up to date when it quotes, but inboxes are not. Quoting must leave the results of the
/// previous tick's orders unchanged, because the senders have not read them yet. Balances are checked after the step,
/// so the flows that the step publishes must include those of the quote.
/// </para>
/// <para>
/// A route or router quotes a second time after the venues have stepped if an input with
/// <see cref="ClosingValueAttribute"/> reads it. Its quote must therefore only describe its venues, and not trade.
/// </para>
/// </remarks>
public abstract class QuotingComponent : Component
{
    private bool _hasQuoted;

    /// <summary>Publishes the prices and depth at which this tick's orders will execute.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public void Quote(in Tick tick)
    {
        BeginTick(tick);
        for (var i = 0; i < tick.Vectors; i++)
        {
            Quote(tick, i);
        }

        _hasQuoted = true;
    }

    /// <summary>Executes the tick's orders. It quotes first, unless the caller has already done so.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public sealed override void Step(in Tick tick)
    {
        if (!_hasQuoted)
        {
            Quote(tick);
        }

        _hasQuoted = false;
        for (var i = 0; i < tick.Vectors; i++)
        {
            Step(tick, i);
        }
    }

    /// <summary>
    /// Quotes on the paths of vector <paramref name="i"/>. All vectors are quoted before the first is stepped, so
    /// values that the step needs must be kept in lanes.
    /// </summary>
    protected abstract void Quote(in Tick tick, int i);
}
