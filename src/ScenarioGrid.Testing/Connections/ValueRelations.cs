using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Kernel.Units;
using static ScenarioGrid.Testing.Connections.Events;

namespace ScenarioGrid.Testing.Connections;

/// <summary>The relations that find a value or a drawdown which is measured at a stale or bounded price.</summary>
/// <remarks>Each yields an item per comparison: the description of its violation, or null if it holds.</remarks>
internal sealed class ValueRelations(Connection connection, GeneratedSystem system)
{
    /// <summary>The share of a harm that may disappear, because the trades of two runs differ.</summary>
    private const double Tolerance = 0.2;

    /// <remarks>The damage of an attack is no value, because it depends on what is left to take.</remarks>
    private IEnumerable<MeasureSpec> Measures => system.Run(Jump).ListMeasures(SystemBuilder.Consumer)
        .Where(measure => !connection.Consumer.IsAttack && GetAdverseSign(measure.Port) != 0);

    /// <summary>Compares lasting and passing moves of the market with and without a stoppage of the provider.</summary>
    public IEnumerable<string?> StopPrices()
    {
        string[] moves = connection.Provider.Stage == Stage.Oracle ? [Jump, Dip, Turbulence] : [];
        return moves.Where(system.Has).SelectMany(move => FindHiddenHarm(move, [move, Pause]));
    }

    /// <summary>Compares a fall with one of twice the size.</summary>
    public IEnumerable<string?> DeepenFall() =>
        connection.Provider.Stage is Stage.Market or Stage.Oracle or Stage.Venue ? FindHiddenHarm(Jump, [Crash]) : [];

    /// <summary>Returns -1 for a value, 1 for a drawdown or a loss of value, and 0 for any other measure.</summary>
    /// <remarks>Credit losses include the costs of liquidations, which a stoppage really avoids.</remarks>
    private static int GetAdverseSign(PortInfo port) => port switch
    {
        { IsCreditLoss: true } => 0,
        { Peak.Aggregation: Aggregation.Min } or { Name: "tvl" } when port.Unit == Usd.Info => -1,
        { Name: "drawdown" } => 1,
        { Peak: { } peak } when peak.Port == port.Name && peak.Aggregation == Aggregation.Max => 1,
        _ => 0,
    };

    /// <summary>Checks that each harm of a move is at least as large in a run with worse events.</summary>
    private IEnumerable<string?> FindHiddenHarm(string move, string[] worse)
    {
        foreach (var measure in Measures)
        {
            var sign = GetAdverseSign(measure.Port);
            var resolution = EventRelations.GetResolution(measure.Port);
            var moved = system.Run(move)[measure];
            var harm = sign * (moved.Value - system.Run()[measure].Value);
            if (harm > resolution)
            {
                var actual = system.Run(worse)[measure];
                var hidden = sign * (moved.Value - actual.Value);
                yield return hidden > Tolerance * harm + resolution ? $"{moved}, but {actual}." : null;
            }
        }
    }
}
