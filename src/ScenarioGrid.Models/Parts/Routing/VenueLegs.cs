using ScenarioGrid.Models.Formulas.OrderBooks;

namespace ScenarioGrid.Models.Parts.Routing;

/// <summary>
/// The parts (legs) of an order that go to each of several venues: either tokens to sell or dollars to spend.
/// </summary>
/// <param name="slot">Slot that names the venues.</param>
public sealed class VenueLegs<TInput>(string slot) : Part
    where TInput : IUnit
{
    private static readonly bool IsSale = typeof(TInput) == typeof(Token);

    /// <summary>Fill ratio of the orders at each venue.</summary>
    [Requires("latency", 1, "reports order results one tick later than a venue, which is too late to be used here")]
    public LaneList<Fraction> Fill { get; } = Lane.Inputs<Fraction>(slot + (IsSale ? ".sellFill" : ".buyFill"));

    /// <summary>Average price of the filled orders at each venue.</summary>
    public LaneList<UsdPerToken> AveragePrice { get; } =
        Lane.Inputs<UsdPerToken>(slot + (IsSale ? ".averageSellPrice" : ".averageBuyPrice"));

    /// <summary>Amount sent to each venue.</summary>
    public LaneList<TInput> Order { get; } = Lane.Pushes<TInput>(slot + (IsSale ? ".sell" : ".buy"));

    /// <summary>Returns the filled input and the output of the last leg sent to a venue.</summary>
    public (Vec AmountIn, Vec AmountOut) Filled(int venue, int i) =>
        OrderFill.Compute(IsSale, Order[venue][i], Fill[venue][i], AveragePrice[venue][i]);
}
