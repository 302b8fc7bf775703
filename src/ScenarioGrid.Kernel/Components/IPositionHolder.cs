namespace ScenarioGrid.Kernel.Components;

/// <summary>A component whose users hold positions that a change of its parameters can make liquidatable.</summary>
public interface IPositionHolder
{
    /// <summary>Applies this instance's liquidation rules to the positions of another configuration.</summary>
    /// <param name="current">
    /// The same instance in the configuration that is in production. It is of the same type as this one.
    /// </param>
    /// <returns>
    /// The debt or position value that is liquidatable under this instance's rules but not under those of
    /// <paramref name="current"/>, and the debt or value of all positions. Both are in USD, on the first path.
    /// </returns>
    /// <remarks>
    /// Both instances have been started, and neither is stepped before or after the call. The method may therefore
    /// change this instance's lanes. It must not change those of <paramref name="current"/>.
    /// </remarks>
    (double Liquidatable, double Total) GetNewlyLiquidatable(Component current);
}
