using System.Text.Json;

namespace ScenarioGrid.Bench.Scaling;

/// <summary>The file <c>replay-PID.jsonl</c> in the working directory, from which the script takes its figures.
/// </summary>
internal sealed class ReplayLog
{
    private readonly TextWriter _file =
        TextWriter.Synchronized(new StreamWriter($"replay-{Environment.ProcessId}.jsonl") { AutoFlush = true });

    /// <summary>The time in milliseconds since 1970.</summary>
    public static double Now => (DateTime.UtcNow - DateTime.UnixEpoch).TotalMilliseconds;

    /// <summary>Notes that this silo has begun to coordinate a campaign.</summary>
    public void AddCoordinator() => Add(new { began = Now, coordinates = true });

    /// <summary>Notes a time slice that has just ended.</summary>
    public void Add(ReplayedAssignment task, double began, double seconds) =>
        Add(new { id = task.Id, began, ended = Now, seconds, missing = task.WasMissing, label = task.Label });

    private void Add<T>(T entry) => _file.WriteLine(JsonSerializer.Serialize(entry));
}
