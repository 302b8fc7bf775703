namespace ScenarioGrid.Client.Monitoring;

/// <summary>The risk figures of one version, computed without simulation.</summary>
/// <param name="Version">The version.</param>
/// <param name="Figures">The key figures, in reading order.</param>
/// <param name="Notes">Sentences that state the assumptions and omissions of the figures.</param>
/// <param name="Exposure">The exposure of a protocol that has a book of positions.</param>
/// <param name="Depth">The depth of a venue.</param>
/// <param name="Security">The value at stake in a bridge.</param>
[GenerateSerializer]
[Alias("ScenarioGrid.InstanceAnswers")]
[Immutable]
public sealed record InstanceAnswers(
    [property: Id(0)] int Version,
    [property: Id(1)] InstanceFigure[] Figures,
    [property: Id(2)] string[] Notes,
    [property: Id(3)] ProtocolExposure? Exposure = null,
    [property: Id(4)] VenueDepth? Depth = null,
    [property: Id(5)] BridgeSecurity? Security = null)
{
    /// <summary>The assets that the instance holds, trades or backs. It is empty if the snapshot names none.</summary>
    [Id(6)]
    public AssetStake[] Assets { get; init; } = [];

    /// <summary>The attack routes of a bridge or a Safe.</summary>
    [Id(7)]
    public RouteAnswer[] Routes { get; init; } = [];
}

/// <summary>One key figure of an instance.</summary>
/// <param name="Name">The stable name, such as <c>debtBelowHealth105</c>.</param>
/// <param name="Label">The description, such as "debt with health below 1.05".</param>
/// <param name="Value">The value in base units: dollars, seconds, a fraction or a count.</param>
/// <param name="Text">The value for readers, such as "61M USD".</param>
[GenerateSerializer]
[Alias("ScenarioGrid.InstanceFigure")]
[Immutable]
public sealed record InstanceFigure(
    [property: Id(0)] string Name,
    [property: Id(1)] string Label,
    [property: Id(2)] double Value,
    [property: Id(3)] string Text)
{
    /// <summary>For the price of an asset, the price factor that the asset follows. Otherwise null.</summary>
    [Id(4)]
    public string? Factor { get; init; }

    /// <summary>For the price of an asset, the dollars supplied and borrowed in it. Otherwise null.</summary>
    [Id(5)]
    public double? HeldValue { get; init; }
}
