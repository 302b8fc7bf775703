namespace ScenarioGrid.Engine.Campaigns;

/// <summary>An exact figure that contributes to a measure.</summary>
/// <param name="Owner">The name of an instance, or a reference to a slot such as "wrapped.bridge".</param>
/// <param name="Figure">The name of the figure.</param>
/// <param name="Factor">The factor by which the figure is multiplied.</param>
public sealed record FigureTerm(string Owner, string Figure, double Factor = 1)
{
    /// <summary>The name in campaign files, such as "bridge.annualLoss".</summary>
    public string Name => $"{Owner}.{Figure}";
}
