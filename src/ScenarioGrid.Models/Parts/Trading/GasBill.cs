namespace ScenarioGrid.Models.Parts.Trading;

/// <summary>What transactions on a chain cost: gas, its price, and that of the native token.</summary>
/// <param name="slot">Slot that names the chain; nothing costs anything where it is left out.</param>
public sealed class GasBill(string slot = "chain") : Part
{
    /// <summary>Gas price of a standard bid; 0 without a chain.</summary>
    public Lane<Gwei> GasPrice { get; } = Lane.Input<Gwei>(slot + ".gasPrice", absent: 0);

    /// <summary>Price of the chain's native token; 0 without a chain.</summary>
    public Lane<UsdPerToken> NativePrice { get; } = Lane.Input<UsdPerToken>(slot + ".nativePrice", absent: 0);

    /// <summary>Dollars for some gas.</summary>
    public Vec Of(int i, double gas) => Of(GasPrice[i], NativePrice[i], gas);

    /// <summary>Dollars for some gas at a price in gwei.</summary>
    public static Vec Of(Vec gasPrice, Vec nativePrice, double gas) => gasPrice * nativePrice * (gas * 1e-9);
}
