using System.Text;

namespace ScenarioGrid.Cli.Output;

/// <summary>The scope in which Windows output is UTF-8 with line feeds, as on other systems.</summary>
/// <remarks>The code page belongs to the console and outlives the process, so disposal restores it.</remarks>
internal sealed class ConsoleEncoding : IDisposable
{
    private readonly Encoding? _original;

    public ConsoleEncoding()
    {
        if (OperatingSystem.IsWindows())
        {
            _original = Console.OutputEncoding;
            Set(new UTF8Encoding(encoderShouldEmitUTF8Identifier: false));
            Console.Out.NewLine = "\n";
            Console.Error.NewLine = "\n";
        }
    }

    public void Dispose()
    {
        if (_original is not null)
        {
            Set(_original);
        }
    }

    private static void Set(Encoding encoding)
    {
        try
        {
            Console.OutputEncoding = encoding;
        }
        catch (IOException)
        {
            // A service has no console, but its streams can still be redirected.
            Console.SetOut(new StreamWriter(Console.OpenStandardOutput(), encoding) { AutoFlush = true });
            Console.SetError(new StreamWriter(Console.OpenStandardError(), encoding) { AutoFlush = true });
        }
    }
}
