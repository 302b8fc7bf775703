namespace ScenarioGrid.Runs;

/// <summary>A file cannot be replaced because another program has it open, as Excel does on Windows.</summary>
public sealed class FileInUseException : IOException
{
    /// <summary>Creates the exception.</summary>
    /// <param name="message">Names the file, and says what to do or where the new content is.</param>
    /// <param name="cause">The error of the file system.</param>
    public FileInUseException(string message, Exception cause)
        : base(message, cause)
    {
    }
}
