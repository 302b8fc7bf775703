using ScenarioGrid.Models.Formulas.OrderBooks;

namespace ScenarioGrid.Models.Parts.Routing;

/// <summary>Orders of one side at several venues: tokens to sell, or dollars to spend.</summary>
/// <param name="slot">Slot that names the venues.</param>
public sealed class VenueLegs<TGiven>(string slot) : Part
    where TGiven : IUnit
{
    private static readonly bool IsSale = typeof(TGiven) == typeof(Token);

    /// <summary>Share that each venue took of what it was offered.</summary>
    [Requires("latency", 1, "tells what became of an order a tick later than a venue, too late to be booked here")]
    public LaneList<Fraction> Fill { get; } = Lane.Inputs<Fraction>(slot + (IsSale ? ".sellFill" : ".buyFill"));

    /// <summary>Average price of what it took.</summary>
    public LaneList<UsdPerToken> AveragePrice { get; } =
        Lane.Inputs<UsdPerToken>(slot + (IsSale ? ".averageSellPrice" : ".averageBuyPrice"));

    /// <summary>What is sent to each venue.</summary>
    public LaneList<TGiven> Order { get; } = Lane.Pushes<TGiven>(slot + (IsSale ? ".sell" : ".buy"));

    /// <summary>What a venue took of its last leg, and what that brought.</summary>
    public (Vec Given, Vec Got) Filled(int venue, int i) =>
        OrderFill.Of(IsSale, Order[venue][i], Fill[venue][i], AveragePrice[venue][i]);
}
