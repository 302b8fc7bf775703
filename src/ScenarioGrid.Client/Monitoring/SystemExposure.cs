namespace ScenarioGrid.Client.Monitoring;

/// <summary>The instances of one owner that are exposed to an asset, according to their latest snapshots.</summary>
/// <param name="Asset">The symbol of the asset.</param>
/// <param name="Exposed">One entry for each instance and matching asset, with the largest loss first.</param>
/// <param name="Unknown">The instances that name no asset or have no snapshot. They may be exposed too.</param>
/// <param name="Notes">Sentences on similar symbols that were not counted, and the warnings of the snapshots.</param>
[GenerateSerializer]
[Alias("ScenarioGrid.SystemExposure")]
[Immutable]
public sealed record SystemExposure(
    [property: Id(0)] string Asset,
    [property: Id(1)] ExposedInstance[] Exposed,
    [property: Id(2)] string[] Unknown,
    [property: Id(3)] string[] Notes);

/// <summary>An instance with its stake in one asset.</summary>
/// <param name="Instance">The instance, its chain and the version from which the figures come.</param>
/// <param name="Stake">The figures.</param>
[GenerateSerializer]
[Alias("ScenarioGrid.ExposedInstance")]
[Immutable]
public sealed record ExposedInstance(
    [property: Id(0)] InstanceStatus Instance,
    [property: Id(1)] AssetStake Stake);

/// <summary>The dollars that an instance has at stake in an asset. Null means that no bound is known.</summary>
/// <param name="Asset">The symbol.</param>
/// <param name="Held">The deposits at a lender, the tokens that a venue offers, or the value locked in a bridge.
/// </param>
/// <param name="Loss">For a lender, the further debt above collateral if the asset is worthless. For a venue, the
/// most that sellers of the asset can take out at once. For a bridge, its value at risk.</param>
[GenerateSerializer]
[Alias("ScenarioGrid.AssetStake")]
[Immutable]
public sealed record AssetStake(
    [property: Id(0)] string Asset,
    [property: Id(1)] double? Held,
    [property: Id(2)] double? Loss)
{
    /// <summary>The amount that new deposits of the asset can borrow now. It is 0 for venues and bridges.</summary>
    [Id(3)]
    public double? OpenCredit { get; init; }

    /// <summary>The price factor that the asset follows in a lender's book, or null.</summary>
    [Id(4)]
    public string? Factor { get; init; }
}
