using System.ComponentModel;
using System.Diagnostics;
using System.Globalization;

namespace ScenarioGrid.Client.Local;

/// <summary>
/// Identifies a process by its id and start time. The id alone is unsafe, because the operating system reuses it.
/// </summary>
/// <param name="Pid">Process id.</param>
/// <param name="Started">The start time, as an opaque string that is only compared for equality.</param>
public sealed record ProcessStamp(int Pid, string Started)
{
    private const string BootFile = "/proc/sys/kernel/random/boot_id";

    /// <summary>Whether this process is still running.</summary>
    public bool IsAlive => Find(Pid) == this;

    /// <summary>Returns the running process with the given id, or null if there is none.</summary>
    public static ProcessStamp? Find(int pid)
    {
        if (pid <= 0)
        {
            return null;
        }

        return OperatingSystem.IsLinux() ? FindOnLinux(pid) : FindOnOtherSystems(pid);
    }

    private static ProcessStamp? FindOnLinux(int pid)
    {
        try
        {
            // The name in parentheses can contain any character. The first field after it is the state, and the 20th is
            // the start time in clock ticks.
            var text = File.ReadAllText(string.Create(CultureInfo.InvariantCulture, $"/proc/{pid}/stat"));
            var fields = text[(text.LastIndexOf(')') + 2)..].Split(' ');
            var isDead = fields[0] is "Z" or "X";
            return isDead ? null : new ProcessStamp(pid, $"{File.ReadAllText(BootFile).Trim()}/{fields[19]}");
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            return null;
        }
    }

    private static ProcessStamp? FindOnOtherSystems(int pid)
    {
        try
        {
            using var process = Process.GetProcessById(pid);
            var started = process.StartTime.ToUniversalTime().ToString("s", CultureInfo.InvariantCulture);
            return process.HasExited ? null : new ProcessStamp(pid, started);
        }
        catch (Exception e) when (e is ArgumentException or InvalidOperationException or Win32Exception)
        {
            // The start time of a zombie or of another user's process cannot be read.
            return null;
        }
    }
}
