namespace ScenarioGrid.Kernel.Components;

/// <summary>A part in a <see cref="PartMap"/> whose ports get their names and units from the campaign file.</summary>
public interface INamingPart
{
    /// <summary>Returns the port of one of the part's lanes. See <see cref="PortInfo.Rename"/>.</summary>
    /// <param name="declared">The port as the class of the part declares it.</param>
    PortInfo Describe(PortInfo declared);
}
