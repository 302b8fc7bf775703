namespace ScenarioGrid.Client.Monitoring;

/// <summary>The state of one protocol, venue or bridge at one time.</summary>
/// <param name="Definition">A YAML map with the key <c>kind</c> and parameters, of at most 64 KiB. It has no slots, and
/// refers to tables as <c>table:HASH</c>.</param>
/// <param name="DataTime">The time that the data describes, which is that of the block if there is one. The age of the
/// data is counted from it. It must not be in the future.</param>
/// <param name="Block">The block that was read, or null if the data does not come from a chain.</param>
/// <param name="Description">The source of the data, in at most 4,000 characters.</param>
/// <param name="Warnings">Properties of the data that make results less reliable: at most 100, of 2,000 characters
/// each.</param>
[GenerateSerializer]
[Alias("ScenarioGrid.SnapshotContent")]
[Immutable]
public sealed record SnapshotContent(
    [property: Id(0)] string Definition,
    [property: Id(1)] DateTimeOffset DataTime,
    [property: Id(2)] SnapshotBlock? Block = null,
    [property: Id(3)] string? Description = null,
    [property: Id(4)] string[]? Warnings = null)
{
    /// <summary>The name of the chain, such as "arbitrum". It is needed only without a block.</summary>
    /// <remarks>The chain and the two assets cannot change. A later snapshot that omits them keeps them.</remarks>
    [Id(5)]
    public string? Chain { get; init; }

    /// <summary>The symbol that a venue trades or a bridge backs. A lender's book lists its own assets.</summary>
    [Id(6)]
    public string? Asset { get; init; }

    /// <summary>The symbol that sellers receive at a venue, or null for dollars.</summary>
    [Id(7)]
    public string? QuoteAsset { get; init; }

    /// <summary>The known addresses of at most 256 tokens, by symbol. They distinguish namesakes on one chain.
    /// An imported pool adds its own address as <c>pool.address</c>.
    /// </summary>
    [Id(8)]
    public Dictionary<string, string>? Addresses { get; init; }

    /// <summary>The registered names of a router's venues. A later snapshot that omits them keeps them.</summary>
    [Id(9)]
    public string[]? Venues { get; init; }

    /// <summary>Returns the name of the block's chain, or else the stated one, or null.</summary>
    public string? FindChain() => Block?.ChainId switch
    {
        null => Chain,
        1 => "ethereum",
        10 => "optimism",
        56 => "bnb",
        100 => "gnosis",
        137 => "polygon",
        8453 => "base",
        42161 => "arbitrum",
        43114 => "avalanche",
        59144 => "linea",
        var id => FormattableString.Invariant($"chain-{id}"),
    };
}

/// <summary>The block at which a snapshot was read.</summary>
/// <param name="ChainId">The id of the chain, such as 1 for Ethereum.</param>
/// <param name="Number">The number of the block.</param>
/// <param name="Hash">The hash of the block: 0x and 64 hexadecimal digits.</param>
[GenerateSerializer]
[Alias("ScenarioGrid.SnapshotBlock")]
[Immutable]
public sealed record SnapshotBlock(
    [property: Id(0)] long ChainId,
    [property: Id(1)] long Number,
    [property: Id(2)] string Hash);
