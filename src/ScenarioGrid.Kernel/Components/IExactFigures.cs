namespace ScenarioGrid.Kernel.Components;

/// <summary>The parameter record of a kind that has figures which need no simulation.</summary>
public interface IExactFigures
{
    /// <summary>Returns the figures of an instance in one configuration.</summary>
    /// <param name="self">The instance that has these parameters.</param>
    /// <remarks>
    /// The names may depend on the instance's data and on the names in its slots, but not on its values. They are also
    /// listed for campaigns with errors, so leave all work to <see cref="ExactFigure.Compute"/>.
    /// </remarks>
    IEnumerable<ExactFigure> GetFigures(IWiredInstance self);
}
