using ScenarioGrid.Engine.Campaigns;

namespace ScenarioGrid.Analysis.Evidence;

/// <summary>A configuration that the decision rule asked for, but that has no result.</summary>
/// <param name="Settings">The value of every axis, in base units.</param>
/// <param name="Error">
/// The violated constraint or the fault of the simulation. It is null if the configuration was not tried, because the
/// maximum number of added configurations had been reached.
/// </param>
public sealed record RejectedCell(double[] Settings, string? Error)
{
    /// <summary>Returns true if the settings differ from this configuration's by no more than rounding error.</summary>
    public bool HasSettings(double[] settings) => Settings.Zip(settings, Axis.IsSame).All(isSame => isSame);
}
