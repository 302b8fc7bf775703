using ScenarioGrid.Models.Formulas.Amm;

namespace ScenarioGrid.Models.Venues.Parts;

/// <summary>The ports through which a manipulator reads an order book and sets its closing price.</summary>
/// <remarks>
/// A manipulator can trade with itself at any price between the best bid and the best ask. To move the price further,
/// it must first take every quote in between. Nothing limits the price beyond a side that is empty.
/// </remarks>
/// <param name="p">Parameters of the book.</param>
public sealed class BookQuotes(BookParameters p) : Part
{
    /// <summary>Base that each side shows without any trades. It is 0 if the book has a pool.</summary>
    [Bounds(0)] public Lane<Token> BookSize { get; } = Lane.Output<Token>();

    /// <summary>Base that the bids and the asks show before this tick's orders.</summary>
    public Lane<Token> BookShown { get; } = Lane.Output<Token>(rows: 2);

    /// <summary>Prices of the first level of the bids and of the asks.</summary>
    public Lane<UsdPerToken> BookTop { get; } = Lane.Output<UsdPerToken>(rows: 2);

    /// <summary>Relative distance from the first level to the end of the last one.</summary>
    [Bounds(0, 0.5)] public Lane<Fraction> BookRange { get; } = Lane.Output<Fraction>(p.PriceRange);

    /// <summary>Exponent with which the depth grows with the distance from the first level.</summary>
    [Bounds(0.5, 4)] public Lane<Number> BookPower { get; } = Lane.Output<Number>(p.DepthPower);

    /// <summary>Relative distance between the first two levels, or 0 for a continuous shape.</summary>
    [Bounds(0, 0.01)]
    public Lane<Fraction> BookStep { get; } = Lane.Output<Fraction>(p.Mode == BookMode.Levels ? p.TickSize.Value : 0);

    /// <summary>Growth of the spacing from one level to the next, or 0 for a continuous shape.</summary>
    [Bounds(0, 0.5)]
    public Lane<Number> BookGrowth { get; } = Lane.Output<Number>(p.Mode == BookMode.Levels ? p.TickGrowth.Value : 0);

    /// <summary>Log of the multiple of the market price at which a manipulator wants the tick to close.</summary>
    public Lane<Number> WashTradeMove { get; } = Lane.Inbox<Number>();

    /// <summary>Publishes the quotes of this tick.</summary>
    public void Publish(int i, BookSide<Bid> bids, BookSide<Ask> asks)
    {
        BookSize[i] = asks.TargetSize;
        BookShown[0, i] = bids.GetShown(i);
        BookShown[1, i] = asks.GetShown(i);
        BookTop[0, i] = bids.TopPrice;
        BookTop[1, i] = asks.TopPrice;
    }

    /// <summary>Returns the paths on which a manipulator sets the closing price.</summary>
    public Mask IsManipulated(int i) => (Vec.Abs(WashTradeMove[i]) > 0) & (BookSize[i] > 0);

    /// <summary>Returns the price nearest to the manipulator's target that the remaining quotes allow.</summary>
    public Vec GetManipulatedPrice(int i, Vec marketPrice, Vec bid, Vec ask) =>
        Vec.Clamp(marketPrice * PoolShape.ToPrice(WashTradeMove[i]), bid, ask);
}
