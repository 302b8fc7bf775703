using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Kernel.Numerics;
using ScenarioGrid.Kernel.Units;

namespace ScenarioGrid.Tests.Testing.Connections;

/// <summary>A plug-in that streams payments while its chain operates.</summary>
[Component("payroll", Family.Portfolios)]
public class Payroll : Component
{
    public FlagLane ChainIsOperating { get; } = FlagLane.Input("chain.isOperating");

    /// <summary>An input that only chains supply.</summary>
    public Lane<Gas> GasPerBlock { get; } = Lane.Input<Gas>("chain.gasPerBlock");

    public FlagLane IsPaying { get; } = FlagLane.Output(true);

    [Balance("usd")] public Lane<Usd> Funds { get; } = Lane.State<Usd>(1e12);

    [Outflow("usd")] public Lane<Usd> Paid { get; } = Lane.Output<Usd>(0, Aggregation.Total);

    protected virtual Mask Pays(int i) => ChainIsOperating[i];

    protected override void Step(in Tick tick, int i)
    {
        IsPaying[i] = Pays(i);
        Paid[i] = Vec.Where(IsPaying[i], tick.Seconds);
        Funds[i] -= Paid[i];
    }
}

/// <summary>The same plug-in with a deliberate defect: it ignores its chain.</summary>
[Component("careless-payroll", Family.Portfolios)]
public sealed class CarelessPayroll : Payroll
{
    protected override Mask Pays(int i) => true;
}
