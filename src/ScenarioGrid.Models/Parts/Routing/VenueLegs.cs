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

    /// <summary>Part of each leg that follows the first block at a limited pace.</summary>
    public LaneList<TInput> Paced { get; } = Lane.Pushes<TInput>(slot + (IsSale ? ".sellPaced" : ".buyPaced"));

    /// <summary>Amount that the paced part of each leg would reach if it lasted until the end of the tick.</summary>
    public LaneList<TInput> Pace { get; } = Lane.Pushes<TInput>(slot + (IsSale ? ".sellPace" : ".buyPace"));

    /// <summary>Part of each leg that is spread evenly over the blocks after the first.</summary>
    public LaneList<TInput> Steady { get; } = Lane.Pushes<TInput>(slot + (IsSale ? ".sellSteady" : ".buySteady"));

    /// <summary>Sets the timing of the leg sent to a venue.</summary>
    public void SetSchedule(int venue, int i, in OrderSchedule schedule)
    {
        Paced[venue][i] = schedule.Paced;
        Pace[venue][i] = schedule.Pace;
        Steady[venue][i] = schedule.Steady;
    }

    /// <summary>Sends nothing to any venue.</summary>
    public void Clear(int i)
    {
        for (var venue = 0; venue < Order.Count; venue++)
        {
            Order[venue][i] = 0;
            SetSchedule(venue, i, default);
        }
    }

    /// <summary>Returns the input of the last legs that the venues did not fill.</summary>
    public Vec GetUnfilled(int i)
    {
        var unfilled = Vec.Zero;
        for (var venue = 0; venue < Order.Count; venue++)
        {
            unfilled += Order[venue][i] - Filled(venue, i).AmountIn;
        }

        return unfilled;
    }

    /// <summary>Returns the filled input and the output of the last leg sent to a venue.</summary>
    public (Vec AmountIn, Vec AmountOut) Filled(int venue, int i) => Vec.Equal(Order[venue][i], 0).All
        ? default
        : OrderFill.Compute(IsSale, Order[venue][i], Fill[venue][i], AveragePrice[venue][i]);
}
