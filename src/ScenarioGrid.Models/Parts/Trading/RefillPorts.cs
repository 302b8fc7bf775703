using ScenarioGrid.Models.Formulas.OrderBooks;

namespace ScenarioGrid.Models.Parts.Trading;

/// <summary>The ports from which senders compute the depth that a venue offers over the blocks of a tick.</summary>
/// <remarks>
/// <para>
/// None of them depends on the length of a tick. d is the depth between the spot price and a limit price, and a tick
/// lasts h seconds.
/// </para>
/// <code>
/// depth within the tick = d + max(h - blockInterval, 0) / refillTime * (d + consumed depth)
/// </code>
/// </remarks>
public sealed class RefillPorts : Part
{
    /// <summary>Time between blocks in seconds if there is no chain (that of Ethereum).</summary>
    public const double DefaultBlockInterval = 12;

    /// <summary>Refill time of a venue whose depth is never restored.</summary>
    public const double Never = 1e15;

    /// <summary>Time between two opportunities to trade.</summary>
    [Bounds(0)] public Lane<Second> BlockInterval { get; } = Lane.Output<Second>(DefaultBlockInterval);

    /// <summary>Time in which the depth that is restored adds up to the depth that takers keep consumed.</summary>
    [Bounds(0)] public Lane<Second> RefillTime { get; } = Lane.Output<Second>(Never);

    /// <summary>Base of earlier sales whose price impact remains.</summary>
    [Bounds(0)] public Lane<Token> SellConsumed { get; } = Lane.Output<Token>();

    /// <summary>Quote of earlier purchases whose price impact remains.</summary>
    [Bounds(0)] public Lane<Usd> BuyConsumed { get; } = Lane.Output<Usd>();

    /// <summary>Returns the recovery of the depth in this tick.</summary>
    public Recovery GetRecovery(in Tick tick, int i) => Recovery.Create(tick.Seconds, BlockInterval[i], RefillTime[i]);
}
