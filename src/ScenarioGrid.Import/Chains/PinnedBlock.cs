using System.Globalization;

namespace ScenarioGrid.Import.Chains;

/// <summary>The block whose state an import reads.</summary>
/// <param name="ChainId">The chain's EIP-155 id.</param>
/// <param name="Number">The block's number.</param>
/// <param name="Hash">The block's hash, as 0x and 64 digits.</param>
/// <param name="Timestamp">The block's time in seconds since 1970.</param>
public sealed record PinnedBlock(long ChainId, long Number, string Hash, long Timestamp)
{
    /// <summary>The block's time in ISO 8601.</summary>
    public string Time =>
        DateTimeOffset.FromUnixTimeSeconds(Timestamp).ToString("yyyy-MM-ddTHH:mm:ssZ", CultureInfo.InvariantCulture);

    /// <summary>True for the chain ids of anvil, Hardhat and geth --dev, which are single nodes that mine on demand.
    /// </summary>
    internal bool IsOnDevelopmentChain => ChainId is 31_337 or 1337;

    /// <inheritdoc/>
    public override string ToString() => $"chain {ChainId}, block {Number} ({Time})";
}
