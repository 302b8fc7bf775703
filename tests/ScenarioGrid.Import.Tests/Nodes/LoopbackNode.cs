using System.Globalization;
using System.Net;
using System.Net.Sockets;
using System.Text;
using ScenarioGrid.Import.Results;

namespace ScenarioGrid.Import.Tests.Nodes;

/// <summary>Serves a <see cref="FakeNode"/> over HTTP on a loopback port, for the length of one import.</summary>
internal static class LoopbackNode
{
    private const string LengthHeader = "Content-Length:";

    public static async Task<ImportResult> ImportOverHttpAsync(
        this FakeNode node, Importer importer, long? block = null, string? cache = null)
    {
        using var listener = new TcpListener(IPAddress.Loopback, 0);
        using var stop = new CancellationTokenSource();
        listener.Start();
        var serving = ServeAsync(listener, node, stop.Token);
        try
        {
            var options = FakeNode.CreateOptions(handler: null, $"http://{listener.LocalEndpoint}");
            return await importer.RunAsync(options with { Block = block, CacheFolder = cache });
        }
        finally
        {
            await stop.CancelAsync();
            await Assert.ThrowsAnyAsync<OperationCanceledException>(() => serving);
        }
    }

    private static async Task ServeAsync(TcpListener listener, FakeNode node, CancellationToken stop)
    {
        using var invoker = new HttpMessageInvoker(node, disposeHandler: false);
        while (true)
        {
            using var connection = await listener.AcceptTcpClientAsync(stop);
            var stream = connection.GetStream();
            using var reader = new StreamReader(stream, Encoding.ASCII);
            char[] body = [];
            while (await reader.ReadLineAsync(stop) is { Length: > 0 } header)
            {
                if (header.StartsWith(LengthHeader, StringComparison.OrdinalIgnoreCase))
                {
                    body = new char[int.Parse(header[LengthHeader.Length..], CultureInfo.InvariantCulture)];
                }
            }

            await reader.ReadBlockAsync(body, stop);
            using var request = new HttpRequestMessage { Content = new StringContent(new string(body)) };
            using var response = await invoker.SendAsync(request, stop);
            var answer = await response.Content.ReadAsStringAsync(stop);
            var head = $"HTTP/1.1 200 OK\r\nConnection: close\r\n{LengthHeader} {answer.Length}\r\n\r\n";
            await stream.WriteAsync(Encoding.ASCII.GetBytes(head + answer), stop);
        }
    }
}
