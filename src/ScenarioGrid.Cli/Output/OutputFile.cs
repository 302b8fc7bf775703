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
            using var console = new ConsoleStream();
            write(console);
            return;
        }

        AtomicFile.WriteResult(path, write);
        Terminal.WriteLine(path);
    }

    /// <summary>Passes UTF-8 text on to <see cref="Console.Out"/> as it is written, and keeps none of it.</summary>
    private sealed class ConsoleStream : MemoryStream
    {
        private readonly Decoder _decoder = Encoding.UTF8.GetDecoder();

        public override void Write(byte[] buffer, int offset, int count) => Write(buffer.AsSpan(offset, count));

        public override void WriteByte(byte value) => Write([value]);

        public override void Write(ReadOnlySpan<byte> buffer)
        {
            var text = new char[Encoding.UTF8.GetMaxCharCount(buffer.Length)];
            Console.Out.Write(text, 0, _decoder.GetChars(buffer, text, flush: false));
        }
    }
}
