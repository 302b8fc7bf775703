using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Kernel.Units;

namespace ScenarioGrid.Bench.Reference;

/// <summary>
/// Oracle of the reference campaign: mean of the last 30 spot prices, each recorded at the end of its tick.
/// </summary>
[Component("reference-oracle", Family.Oracles)]
public sealed class ReferenceOracle : Component
{
    private const int Samples = 30;
    private const double PriceStart = 1000;

    public Lane<UsdPerToken> Spot { get; } = Lane.Input<UsdPerToken>("venue.spot");

    public Lane<UsdPerToken> Window { get; } = Lane.State<UsdPerToken>(PriceStart, Samples);

    public Lane<UsdPerToken> Sum { get; } = Lane.State<UsdPerToken>(Samples * PriceStart);

    public Lane<UsdPerToken> Mean { get; } = Lane.Output<UsdPerToken>(PriceStart);

    public override void Step(in Tick tick)
    {
        for (var i = 0; i < tick.Vectors; i++)
        {
            var newest = Spot[i];
            var next = Sum[i] + (newest - Window[(tick.Index + Samples - 1) % Samples, i]);
            Window[(tick.Index + Samples - 1) % Samples, i] = newest;
            Sum[i] = next;
            Mean[i] = next * (1.0 / Samples);
        }
    }
}
