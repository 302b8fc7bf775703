using ScenarioGrid.Kernel.Margin;

namespace ScenarioGrid.Models.Margin.Parts;

/// <summary>The growth of a market's positions until its larger side reaches the cap.</summary>
/// <remarks>
/// <code>
/// growth g = min(cap / larger side - 1, 1), in a thin market only up to the cap in its file
/// position = (1 + g) * position, with as much more equity as keeps the account's leverage
/// </code>
/// <para>
/// Today's traders stand for at most as much again (assumed), and for none of the room that a campaign adds to a thin
/// market. New traders on each side take the rest at the highest leverage, because a cap exists to bound them. They
/// split their positions, so only the first tier applies.
/// </para>
/// </remarks>
internal static class OpenInterestFill
{
    private const double MaxGrowth = 1;

    /// <summary>Returns a book in which the caps of some markets are full.</summary>
    /// <remarks>The new accounts follow today's. They hold copies of their markets, which have only one tier.</remarks>
    /// <param name="book">The book under the terms of a configuration.</param>
    /// <param name="stated">The book as its files state it.</param>
    /// <param name="isFilled">Selects the markets to fill.</param>
    public static MarginBook Apply(MarginBook book, MarginBook stated, Predicate<MarginMarket> isFilled)
    {
        var growths = new double[book.Markets.Count];
        var markets = book.Markets.ToList();
        var added = new List<MarginAccount>();
        foreach (var (index, interest) in book.GetOpenInterests().Index())
        {
            var market = book.Markets[index];
            var room = market.OpenInterestCap - interest.LargerSide;
            if (room is > 0 and < Quantity.None && isFilled(market))
            {
                var taken = Math.Min(room, GetRoomOfPresentTraders(stated.Markets[index], interest.LargerSide));
                growths[index] = taken > 0 ? taken / interest.LargerSide : 0;
                markets.Add(market with { Tiers = [market.Tiers[0]] });
                added.AddRange(CreateAccounts(markets[^1], markets.Count - 1, room - taken));
            }
        }

        var grown = book.Accounts.Select(account => Grow(book, account, growths));
        return book with { Markets = markets, Accounts = [.. grown, .. added] };
    }

    /// <summary>Returns a book with one market in which all accounts have grown alike up to a limit.</summary>
    /// <param name="book">The book.</param>
    /// <param name="growth">The share by which positions and equity grow. A negative share counts as 0.</param>
    public static MarginBook Scale(MarginBook book, double growth) => growth > 0
        ? book with { Accounts = [.. book.Accounts.Select(account => Grow(book, account, [growth]))] }
        : book;

    private static double GetRoomOfPresentTraders(MarginMarket stated, double largerSide)
    {
        var maxRoom = MaxGrowth * largerSide;
        if (MarginMarket.IsMajor(stated.Name))
        {
            return maxRoom;
        }

        var cap = stated.OpenInterestCap;
        return cap is Quantity.None ? 0 : Math.Clamp(cap - largerSide, 0, maxRoom);
    }

    private static MarginAccount Grow(MarginBook book, MarginAccount account, double[] growths)
    {
        var addedValue = account.Positions.Sum(position => growths[position.Market] * book.GetValue(position));
        if (addedValue == 0)
        {
            return account;
        }

        var multiple = 1 + addedValue / account.Positions.Sum(book.GetValue);
        var positions = account.Positions.Select(held => held with { Size = held.Size * (1 + growths[held.Market]) });
        return account with
        {
            Equity = account.Equity * multiple,
            TokenCollateral = account.TokenCollateral * multiple,
            Positions = [.. positions],
        };
    }

    /// <summary>Returns one account for all new traders on each side, who are identical.</summary>
    private static IEnumerable<MarginAccount> CreateAccounts(MarginMarket market, int index, double value)
    {
        MarginAccount Create(double size) =>
            new("", market.GetInitialMargin(value), [new(index, size, market.MarkPrice)]);
        return value > 0 ? [Create(value / market.MarkPrice), Create(-value / market.MarkPrice)] : [];
    }
}
