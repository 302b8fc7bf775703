namespace ScenarioGrid.Models.Parts.Trading;

/// <summary>The dollar cost of transactions, computed from the gas price and the price of the native token.</summary>
/// <param name="slot">Slot that names the chain. Transactions are free if the slot is empty.</param>
public sealed class GasCost(string slot = "chain") : Part
{
    /// <summary>Gas price of a standard bid, or 0 without a chain.</summary>
    public Lane<Gwei> GasPrice { get; } = Lane.Input<Gwei>(slot + ".gasPrice", fallback: 0);

    /// <summary>Price of the chain's native token, or 0 without a chain.</summary>
    public Lane<UsdPerToken> NativePrice { get; } = Lane.Input<UsdPerToken>(slot + ".nativePrice", fallback: 0);

    /// <summary>Returns the dollar cost of an amount of gas at the chain's current prices.</summary>
    public Vec Compute(int i, double gas) => Compute(GasPrice[i], NativePrice[i], gas);

    /// <summary>Returns the dollar cost of an amount of gas at a gas price in gwei.</summary>
    public static Vec Compute(Vec gasPrice, Vec nativePrice, double gas) => gasPrice * nativePrice * (gas * 1e-9);
}
