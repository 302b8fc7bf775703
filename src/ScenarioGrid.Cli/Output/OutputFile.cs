using System.Text;
using ScenarioGrid.Runs;

namespace ScenarioGrid.Cli.Output;

/// <summary>A file that a command writes, or standard output for "-".</summary>
internal static class OutputFile
{
    /// <summary>Writes a file atomically and prints its path. For "-", prints the content instead.</summary>
    /// <exception cref="IOException">The file cannot be written. No partial file is left.</exception>
    public static void Write(string path, Action<Stream> write)
    {
        if (path == "-")
        {
            using var memory = new MemoryStream();
            write(memory);
            Console.Out.Write(Encoding.UTF8.GetString(memory.GetBuffer(), 0, (int)memory.Length));
            return;
        }

        AtomicFile.WriteResult(path, write);
        Terminal.WriteLine(path);
    }
}
