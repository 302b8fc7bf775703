namespace ScenarioGrid.Web.Security;

/// <summary>The limit on open event streams, counted per token on one silo.</summary>
public sealed class StreamLimit(int maxStreams)
{
    private readonly Lock _lock = new();
    private readonly Dictionary<string, int> _open = [];

    /// <summary>Number of open streams of all tokens.</summary>
    public int Count
    {
        get
        {
            lock (_lock)
            {
                return _open.Values.Sum();
            }
        }
    }

    /// <summary>Reserves a stream for a token.</summary>
    /// <returns>A handle that releases the stream when disposed, or null if the token has reached its limit.</returns>
    public IDisposable? Open(string token)
    {
        lock (_lock)
        {
            var open = _open.GetValueOrDefault(token);
            if (open >= maxStreams)
            {
                return null;
            }

            _open[token] = open + 1;
            return new Reservation(this, token);
        }
    }

    private void Close(string token)
    {
        lock (_lock)
        {
            if (--_open[token] == 0)
            {
                _open.Remove(token);
            }
        }
    }

    private sealed class Reservation(StreamLimit limit, string token) : IDisposable
    {
        private int _isClosed;

        public void Dispose()
        {
            if (Interlocked.Exchange(ref _isClosed, 1) == 0)
            {
                limit.Close(token);
            }
        }
    }
}
