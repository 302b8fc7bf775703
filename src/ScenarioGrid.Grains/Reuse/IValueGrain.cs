namespace ScenarioGrid.Grains.Reuse;

/// <summary>A part of the values that one owner's campaigns have simulated. Its key is <c>PART/OWNER</c>.</summary>
[Alias("ScenarioGrid.IValueGrain")]
[GrainInterfaceType("ScenarioGrid.IValueGrain")]
internal interface IValueGrain : IGrainWithStringKey
{
    /// <summary>Adds entries. They may be lost at any time.</summary>
    [Alias("Add")]
    Task Add(ValueEntry[] entries);

    /// <summary>Returns the entries of a group. Those that would make the response large are outlines.</summary>
    [Alias("List")]
    Task<ValueEntry[]> List(ulong group);

    /// <summary>Returns a whole entry, or null if it is gone.</summary>
    [Alias("Read")]
    Task<ValueEntry?> Read(ulong group, ulong checksum);

    /// <summary>Returns the number of groups that have trusted paths.</summary>
    [Alias("Count")]
    Task<int> Count(ulong[] groups, string[] faultySilos);
}
