using ScenarioGrid.Models.Formulas.OrderBooks;

namespace ScenarioGrid.Models.Parts.Trading;

/// <summary>The inboxes that distribute a tick's orders over its blocks (see <see cref="OrderSchedule"/>).</summary>
/// <remarks>
/// They describe parts of the inboxes <c>sell</c> and <c>buy</c> and add nothing to them. An order without timing is a
/// market order, which trades in the first block.
/// </remarks>
public sealed class OrderTiming : Part
{
    /// <summary>Part of the sales that follows the first block as fast as limit prices allow.</summary>
    public Lane<Token> SellPaced { get; } = Lane.Inbox<Token>();

    /// <summary>Amount that the paced sales would reach if they lasted until the end of the tick.</summary>
    public Lane<Token> SellPace { get; } = Lane.Inbox<Token>();

    /// <summary>Part of the sales that is spread evenly over the blocks after the first.</summary>
    public Lane<Token> SellSteady { get; } = Lane.Inbox<Token>();

    /// <summary>Part of the purchases that follows the first block as fast as limit prices allow.</summary>
    public Lane<Usd> BuyPaced { get; } = Lane.Inbox<Usd>();

    /// <summary>Amount that the paced purchases would reach if they lasted until the end of the tick.</summary>
    public Lane<Usd> BuyPace { get; } = Lane.Inbox<Usd>();

    /// <summary>Part of the purchases that is spread evenly over the blocks after the first.</summary>
    public Lane<Usd> BuySteady { get; } = Lane.Inbox<Usd>();

    /// <summary>Returns the schedule of one side, given its total input.</summary>
    public OrderSchedule GetSchedule(int i, bool isSell, Vec total) => isSell
        ? OrderSchedule.Create(total, SellPaced[i], SellPace[i], SellSteady[i])
        : OrderSchedule.Create(total, BuyPaced[i], BuyPace[i], BuySteady[i]);

    /// <summary>Returns the schedule of one side. In a tick of one block, all input trades in that block.</summary>
    public OrderSchedule GetSchedule(int i, bool isSell, Vec total, in Recovery recovery)
    {
        var later = GetSchedule(i, isSell, Vec.Where(recovery.LaterBlocks > 0, total));
        return later with { First = Vec.Max(total - later.Later, 0) };
    }
}
