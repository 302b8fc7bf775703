namespace ScenarioGrid.Analysis.Attribution;

/// <summary>A change of one input that brings a failing configuration closer to a limit.</summary>
/// <param name="Cell">The number of the configuration.</param>
/// <param name="Limit">The index of the limit.</param>
/// <param name="Key">The input, such as "bridge.bucketRate".</param>
/// <param name="IsHigher">True if a higher value helps, and false if a lower one does.</param>
public sealed record InputEffect(long Cell, int Limit, string Key, bool IsHigher);
