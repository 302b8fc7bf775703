namespace ScenarioGrid.Hosting.Logging;

/// <summary>The format of a silo's log.</summary>
public enum LogFormat
{
    /// <summary>One line of text per event.</summary>
    Text,

    /// <summary>One JSON object per line, with the event's scopes and properties.</summary>
    Json,
}
