namespace ScenarioGrid.Engine.Diagnostics;

/// <summary>A position in an input file to which a diagnostic can refer.</summary>
public interface ISourceLocation
{
    /// <summary>Name of the file, as it is shown in messages.</summary>
    string File { get; }

    /// <summary>Line number, starting at 1.</summary>
    int Line { get; }

    /// <summary>Column number, starting at 1.</summary>
    int Column { get; }
}
