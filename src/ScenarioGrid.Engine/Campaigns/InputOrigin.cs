namespace ScenarioGrid.Engine.Campaigns;

/// <summary>The place from which an input of a campaign takes its value.</summary>
public enum InputOrigin
{
    /// <summary>The campaign file, a file that it includes, or the command line. Swept values belong here.</summary>
    File,

    /// <summary>A data file, such as a book of positions.</summary>
    Data,

    /// <summary>A default that has a source, or a sourced value of a library crisis.</summary>
    SourcedDefault,

    /// <summary>A default or a value of a library crisis that has no source.</summary>
    AssumedDefault,
}
